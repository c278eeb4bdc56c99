package io.unidatum.exchange.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A page of the manual: what it links to, its headings, and the commands that it shows. */
record ManualPage(Path file, String prose, List<String> code) {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```[a-z]*\\n(.*?)^ *```$");
    private static final Pattern SPAN = Pattern.compile("`([^`\\n]+)`");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

    /** Returns all pages of the manual, including those in the root and deploy folders. */
    static List<ManualPage> all() throws IOException {
        final List<ManualPage> pages = new ArrayList<>();
        for (final String folder : List.of("", "docs", "deploy/observability")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(folder), folder.equals("docs") ? 2 : 1)) {
                files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(file -> pages.add(read(file)));
            }
        }
        return pages;
    }

    static ManualPage read(final Path file) {
        final String text;
        try {
            text = Files.readString(file);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        final List<String> code = new ArrayList<>();
        BLOCK.matcher(text).results().forEach(block -> block.group(1).lines().forEach(code::add));
        final String prose = BLOCK.matcher(text).replaceAll("");
        SPAN.matcher(prose).results().forEach(span -> code.add(span.group(1)));
        return new ManualPage(file.normalize(), prose, code);
    }

    /** Returns the page's links to repository files, without resolving them. */
    List<String> links() {
        return LINK.matcher(prose)
                .results()
                .map(link -> link.group(1))
                .filter(link -> !link.contains(":"))
                .toList();
    }

    /** The file that a link leads to. */
    Path target(final String link) {
        final String path = link.replaceFirst("#.*", "");
        return path.isEmpty() ? file : file.resolveSibling(path).normalize();
    }

    /** Returns the headings' anchors, generated as GitHub does. */
    Set<String> anchors() {
        final Set<String> anchors = new HashSet<>();
        final Matcher headings = HEADING.matcher(prose);
        while (headings.find()) {
            final String name = headings.group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
            String anchor = name;
            for (int i = 1; !anchors.add(anchor); i++) {
                anchor = name + "-" + i;
            }
        }
        return anchors;
    }
}
