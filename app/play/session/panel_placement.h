// The part of a run's layout (app/play/ui/run_layout.h) that decides what a command does.
#pragma once

#include "app/framework/tab.h"

namespace app {

// The defaults describe a large window without a lesson.
struct PanelPlacement {
    TabSet tabs = TabSet::all();           // of the side panel when it is open
    bool is_collapsed = false;             // the side panel has no space of its own, so it opens only on request
    bool is_revealed = false;              // it is collapsed, and the user has opened it
    bool panel_and_request_box_fit = true; // side by side
    bool has_log_table = true;             // the logs are in a table instead of beside the nodes
    bool card_hides_panel = false;         // a message's card takes the side panel's place; Code may be exempt
    bool card_hides_request_box = false;
    bool offers_next_item = false; // a button on the stage leads to the next item of the course
};

} // namespace app
