package io.unidatum.exchange.runtime.verdict;

import java.util.Map;

/** Builds a drill's report, an HTML page that refers to no other file. All content is escaped. Not thread safe. */
public final class ReportPage {
    private static final String PAGE = """
            <!DOCTYPE html>
            <html lang="en"><head><meta charset="utf-8"><title>%1$s</title>
            <style>
            body { font-family: sans-serif; margin: 2em; }
            th, td { border-top: 1px solid #ccc; padding: 0.3em 1em 0.3em 0; text-align: left; vertical-align: top; }
            table { border-collapse: collapse; }
            td, pre { white-space: pre-wrap; }
            </style></head>
            <body><h1>%1$s</h1>
            %2$s</body></html>
            """;

    private final String title;
    private final StringBuilder sections = new StringBuilder();

    public ReportPage(final String drill, final DrillOutcome outcome) {
        title = "Drill " + drill + ": "
                + switch (outcome) {
                    case PASSED -> "nothing is wrong";
                    case UNKNOWN -> "UNKNOWN, not every check was completed";
                    case FAILED -> "FAILED";
                };
    }

    /** Adds a table with a row for each name and its value. */
    public ReportPage table(final Map<String, String> rows) {
        sections.append("<table>\n");
        rows.forEach((name, value) ->
                sections.append("<tr><th>%s</th><td>%s</td></tr>\n".formatted(escape(name), escape(value))));
        sections.append("</table>\n");
        return this;
    }

    /** Adds a section of preformatted text. */
    public ReportPage section(final String heading, final String text) {
        sections.append("<h2>%s</h2>\n<pre>%s</pre>\n".formatted(escape(heading), escape(text)));
        return this;
    }

    public String html() {
        return PAGE.formatted(escape(title), sections);
    }

    private static String escape(final String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
