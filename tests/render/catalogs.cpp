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
        const std::size_t separator_at = line.find(separator);
        const std::size_t end = line.rfind('"');
        if (begin == std::string::npos || separator_at == std::string::npos) continue;
        const std::size_t text_start = separator_at + separator.size();
        texts[line.substr(begin + 1, separator_at - begin - 1)] = line.substr(text_start, end - text_start);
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
