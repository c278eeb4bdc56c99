package io.unidatum.exchange.cli;

import io.unidatum.exchange.cli.base.BaseCommand;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.web.DocsPages;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code exchange manual}: prints the manual, for hosts without a browser. */
@Command(name = "manual", description = "Prints a page of this version's manual, or one section of it, as Markdown.")
public final class ManualCommand extends BaseCommand {
    @Parameters(
            paramLabel = "PAGE[#SECTION]",
            defaultValue = "index",
            description = "Such as 'rest-api', 'rest-api#authentication' or 'errors#IN_DOUBT'; 'index' lists all pages")
    private String address;

    @Override
    public Integer call() {
        // Accept addresses copied from an error message, a URL or a repository path.
        final String[] parts =
                address.replaceFirst("^(.*/)?docs/([a-z]+/)?", "").split("#", 2);
        final String name = parts[0].replaceFirst("\\.md$", "").toLowerCase(Locale.ROOT);
        final List<String> page = DocsPages.markdown(name)
                .orElseThrow(() -> new UserError("the manual has no page '" + name + "': 'exchange manual' lists them"))
                .lines()
                .toList();
        final List<String> lines = parts.length == 1 ? page : section(page, parts[1]);
        if (lines.isEmpty()) {
            throw new UserError("'" + name + "' has no section '" + parts[1] + "': leave it out to see the whole page");
        }
        lines.forEach(out()::println);
        out().flush();
        return 0;
    }

    /** Returns the section under a heading, or the table rows for an error code or alert. */
    private static List<String> section(final List<String> page, final String anchor) {
        final List<String> found = new ArrayList<>();
        int level = 0;
        boolean inCode = false;
        for (final String line : page) {
            inCode ^= line.strip().startsWith("```");
            final int heading = !inCode && line.matches("#+ .*") ? line.indexOf(' ') : 0;
            if (heading > 0 && heading <= level) {
                break;
            }
            if (heading > 0
                    && level == 0
                    && anchorOf(line.substring(heading + 1)).equalsIgnoreCase(anchor)) {
                level = heading;
            }
            if (level > 0 || line.startsWith("| ") && line.split("\\|", 3)[1].contains("`" + anchor + "`")) {
                found.add(line);
            }
        }
        return found;
    }

    private static String anchorOf(final String heading) {
        return heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
    }
}
