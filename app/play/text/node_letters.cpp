#include "app/play/text/node_letters.h"

#include "raft/core/join.h"
#include "render/format.h"

namespace app {

std::string letters_text(std::span<const std::string> names, const render::Catalog& catalog) {
    std::vector<std::string> pairs;
    for (raft::NodeId node = 0; node < names.size(); ++node) {
        if (!names[node].empty()) pairs.push_back(render::node_name(node) + " = " + names[node]);
    }
    return raft::join(pairs, catalog.get("exam.comma"));
}

} // namespace app
