#include "app/program/features.h"

namespace app {

// Declares and calls the function that returns a feature's table, so that a feature takes one line and no header.
#define RAFTARIUM_ADD_FEATURE(list, function) \
    extern Feature function();                \
    (list).push_back(function())

// The features are set up, asked about files and shown in the top bar in this order.
const std::vector<Feature>& features() {
    static const std::vector<Feature> kFeatures = [] {
        std::vector<Feature> all;
        RAFTARIUM_ADD_FEATURE(all, learn_feature);
        RAFTARIUM_ADD_FEATURE(all, play_feature);
        RAFTARIUM_ADD_FEATURE(all, practice_feature);
        RAFTARIUM_ADD_FEATURE(all, homework_feature);
        RAFTARIUM_ADD_FEATURE(all, lab_feature);
        RAFTARIUM_ADD_FEATURE(all, teach_feature);
        RAFTARIUM_ADD_FEATURE(all, your_raft_feature);
        return all;
    }();
    return kFeatures;
}

#undef RAFTARIUM_ADD_FEATURE

const std::vector<Place>& places() {
    static const std::vector<Place> kPlaces = [] {
        std::vector<Place> all;
        for (const Feature& feature : features())
            all.insert(all.end(), feature.places.begin(), feature.places.end());
        return all;
    }();
    return kPlaces;
}

} // namespace app
