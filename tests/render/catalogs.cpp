#include "tests/render/catalogs.h"

#include <fstream>
#include <functional>
#include <map>
#include <stdexcept>
#include <utility>

#include "tests/source_folder.h"

namespace render_tests {

namespace {

// The catalogs have one key and text per line. This reads only that form of JSON.
render::Catalog read(const std::string& language) {
    std::ifstream file(tests::source_folder() / "assets" / "i18n" / (language + ".json"));
    if (!file) throw std::runtime_error("no catalogue " + language);
    std::map<std::string, std::string, std::less<>> texts;
    const std::string separator = "\": \"";
    for (std::string line; std::getline(file, line);) {
        const std::size_t begin = line.find('"');
        const std::size_t middle = line.find(separator);
        const std::size_t end = line.rfind('"');
        if (begin == std::string::npos || middle == std::string::npos) continue;
        const std::size_t text = middle + separator.size();
        texts[line.substr(begin + 1, middle - begin - 1)] = line.substr(text, end - text);
    }
    return render::Catalog(std::move(texts));
}

} // namespace

const render::Catalog& catalog_for(const std::string& language) {
    static const render::Catalog kEnglish = read("en");
    static const render::Catalog kChinese = read("zh");
    return language == "zh" ? kChinese : kEnglish;
}

} // namespace render_tests
