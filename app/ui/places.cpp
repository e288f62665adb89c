#include "app/ui/places.h"

#include "app/ui/lab/lab_screen.h"
#include "app/ui/learn/learn_screen.h"
#include "app/ui/play/run_screen.h"
#include "app/ui/practice/practice_screen.h"
#include "app/ui/teach/teach_screen.h"
#include "app/ui/your_raft/your_raft_screen.h"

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
