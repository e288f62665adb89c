#include "app/program/features.h"

#include "app/lab/ui/lab_screen.h"
#include "app/pages/learn_screen.h"
#include "app/pages/teach_screen.h"
#include "app/pages/your_raft_screen.h"
#include "app/play/ui/run_screen.h"
#include "app/practice/ui/practice_screen.h"

namespace app {
namespace {

template <class T>
std::shared_ptr<Screen> make(const Workspace& workspace) {
    return std::make_shared<T>(workspace);
}

} // namespace

const std::vector<Place>& places() {
    static const std::vector<Place> kPlaces{
        {"learn", make<LearnScreen>}, // the home page
        {"play", make<RunScreen>},    // until the user opens another run
        {"practice", make<PracticeScreen>}, {"lab", make<LabScreen>},
        {"teach", make<TeachScreen>},       {"your-raft", make<YourRaftScreen>},
    };
    return kPlaces;
}

} // namespace app
