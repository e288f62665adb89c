#include "app/framework/text/html_text.h"

#include <fmt/format.h>

#include "app/framework/text/text_analysis.h"
#include "render/scene/sentence.h"
#include "render/scene/svg.h"
#include "render/scene/theme.h"

namespace app {
namespace {

constexpr std::string_view kCommonCss = R"(
body { font-family: Inter, Arial, "Liberation Sans", sans-serif; color: #000; background: #fff; }
.logs { border-spacing: 2px; line-height: 1; }
.logs th, .logs td { box-sizing: border-box; width: 24px; height: 19px; text-align: center; padding: 0; }
.logs td { border: 1px solid #87929e; border-radius: 3px; font-weight: 700; }
.logs thead th { font-size: .8em; font-weight: normal; height: 12px; })";

constexpr std::string_view kDocumentTemplate = R"(<!doctype html>
<html lang="{}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>{}</title>
<style>{}{}</style>
{}
</head>
<body>
{}</body>
</html>
)";

std::string run_html(const render::TextRun& run) {
    using MentionKind = render::Mention::Kind;
    std::string text = render::escape_xml(run.text);
    if (run.symbol == MentionKind::None) return text;
    std::string classes = run.symbol == MentionKind::Node ? "node" : "plate";
    if (run.symbol == MentionKind::Term) classes += " " + term_class(render::Mention{run.symbol, text}.number());
    return "<span class=\"" + classes + "\">" + text + "</span>";
}

} // namespace

std::string html_document(const std::string& language, std::string_view title, std::string_view css,
                          const std::string& body) {
    return fmt::format(kDocumentTemplate, language, render::escape_xml(title), kCommonCss, css, symbol_style(), body);
}

std::string html_of(std::string_view text, const render::SentenceNodes& nodes) {
    std::string html;
    for (const render::TextRun& run : render::with_symbols(text_runs(text), nodes))
        html += run.strong ? "<strong>" + run_html(run) + "</strong>" : run_html(run);
    return html;
}

std::string term_class(raft::Term term) {
    if (term == 0) return "term0";
    // The colours repeat, beginning with term 1.
    const std::size_t color_count = render::light_theme().terms.size();
    return "term" + std::to_string(1 + (term - 1) % color_count);
}

std::string symbol_style() {
    const render::Theme& theme = render::light_theme();
    std::string css = "<style>\nbody { -webkit-print-color-adjust: exact; print-color-adjust: exact; }\n";

    css += ".node { display: inline-block; min-width: .85em; padding: 0 .25em; line-height: 1.35; ";
    css += "border-radius: 1em; text-align: center; ";
    css += "font-size: .88em; font-weight: 700; border: 1px solid " + render::css_color(theme.follower) + "; ";
    css += "background: " + render::css_color(theme.follower_fill) + "; }\n";

    css += ".plate { padding: 0 .3em; border-radius: .3em; white-space: nowrap; font-weight: 600; ";
    css += "background: " + render::css_color(theme.sunken) + "; }\n";

    for (raft::Term term = 0; term <= theme.terms.size(); ++term)
        css += "." + term_class(term) + " { background: " + render::css_color(render::term_fill(theme, term)) + "; }\n";
    return css + "</style>";
}

} // namespace app
