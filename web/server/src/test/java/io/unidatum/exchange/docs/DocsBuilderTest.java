package io.unidatum.exchange.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the documentation that gateways serve. */
class DocsBuilderTest {
    private static final Path ROOT = Path.of("../..");
    private static final int MAX_BYTES = 300_000;

    private static Map<String, byte[]> files;

    @BeforeAll
    static void build() throws IOException {
        files = DocsBuilder.build(ROOT);
    }

    @Test
    void shouldLinkToPagesAndHeadingsThatAreThere() {
        final List<String> broken = new ArrayList<>();
        files.keySet().stream().filter(name -> name.endsWith(".html")).forEach(name -> Pattern.compile(
                        "(?:href|src)=\"([^\"]+)\"")
                .matcher(text(name))
                .results()
                .map(link -> link.group(1))
                .filter(link -> !link.startsWith("../page/") && !link.equals("./") && !link.contains(":"))
                .filter(link -> !isThere(name, link))
                .forEach(link -> broken.add(name + ": " + link)));

        assertThat(broken).isEmpty();
    }

    @Test
    void shouldHaveEachOperationInTheReferenceAndInTheSearch() {
        assertThat(text("reference.md"))
                .contains("### `POST /api/v1/orders`", "### Order object", "maximum 1000; default 20");
        assertThat(text("search.json")).contains("Cancel-on-disconnect", "INSUFFICIENT_BALANCE", "POST /api/v1/orders");
    }

    @Test
    void shouldServeTheCheckerOfTheProofOfReserves() {
        assertThat(text("proof-of-reserves.html")).contains("href=\"verify_balance.py\"");
    }

    @Test
    void shouldLeadToTheRowOfAnAlertOrAnError() {
        assertThat(isThere("", "runbook#NodeDown")).isTrue();
        assertThat(text("errors.html")).contains("<tr id=\"MALFORMED_JSON\">", "<code id=\"INVALID_TYPE\">");
    }

    @Test
    void shouldHaveEachPageThatAProcessNames() throws IOException {
        final Pattern address = Pattern.compile("(?:[ \"'`]/?docs/|exchange manual )([a-z][\\w./-]*\\w(?:#[\\w-]+)?)");
        final List<String> named = new ArrayList<>();
        for (final Path source : mainSources()) {
            codeAboutDocs(source)
                    .flatMap(line -> address.matcher(line).results())
                    .forEach(found -> {
                        named.add(found.group(1));
                        assertThat(found.group())
                                .as("hosts have no repository: " + source)
                                .doesNotEndWith(".md");
                        assertThat(isThere("", Links.toHtml(found.group(1))))
                                .as(source + ": " + found.group())
                                .isTrue();
                    });
        }
        assertThat(named).hasSizeGreaterThan(20);
    }

    @Test
    void shouldListEveryPageByReaderForPeopleAndForPrograms() {
        assertThat(text("index.md"))
                .containsSubsequence("## Traders", "## Developers", "(reference.md)", "## Operators");
        files.keySet().stream()
                .filter(name -> name.endsWith(".md") && !name.equals("index.md"))
                .forEach(name -> assertThat(text("llms.txt")).contains("](/docs/" + name + ")"));
        Pattern.compile("]\\(/docs/([^)]+)\\)")
                .matcher(text("llms.txt") + text("llms-development.txt"))
                .results()
                .forEach(link -> assertThat(isThere("", Links.toHtml(link.group(1))))
                        .as(link.group())
                        .isTrue());
    }

    @Test
    void shouldServeEachSchemaBesideItsIncludes() throws IOException {
        final JsonNode version =
                new ObjectMapper().readTree(files.get("schemas.json")).at("/versions/0");

        assertThat(version.findValuesAsText("url"))
                .contains("/docs/schemas/v1/openapi.yaml", "/docs/schemas/v1/fix/orders.xml")
                .allMatch(url -> files.containsKey(url.substring("/docs/".length())));
        assertThat(version.findValuesAsText("sbe_schema_id")).containsExactly("1", "6", "5", "7");
        assertThat(text("schemas/v1/sbe/session.xml")).contains("<xi:include href=\"common-types.xml\"/>");
        assertThat(files).containsKey("schemas/v1/sbe/common-types.xml");
    }

    @Test
    void shouldRefuseAnEndOfLifeBeforeTheDeprecation() {
        final String table = "# Versions\n|version|deprecated|end of life|\n|-|-|-|\n|`v1`|%s|2030-07-01|\n";

        assertThat(Schemas.of(new ServedPage("", table.formatted("2030-06-30")))
                        .index(Map.of())
                        .toString())
                .contains("deprecated=2030-06-30", "end_of_life=2030-07-01");
        for (final String deprecated : List.of("no", "2030-07-02")) {
            assertThatThrownBy(() -> Schemas.of(new ServedPage("", table.formatted(deprecated))))
                    .hasMessageContaining("deprecate v1 before its end of life");
        }
    }

    @Test
    void shouldServeAPageByItsNameInAnyFolderAndRefuseTwoWithOneName(@TempDir final Path repository)
            throws IOException {
        final Path folder = Files.createDirectories(repository.resolve("docs/traders"));
        Files.createFile(folder.resolve("page.md"));
        assertThat(Sources.of(repository)).containsEntry("docs/traders/page.md", "page.md");

        Files.createFile(folder.resolveSibling("page.md"));
        assertThatThrownBy(() -> Sources.of(repository)).hasMessageContaining("two pages are named page.md");
    }

    @Test
    void shouldNameThePathOfAFileThatIsNotServedAndLeaveCodeAlone() {
        final String text = "[rules](../deploy/x.yml), [start](../README.md#quick-start), `a[i](x)`";

        assertThat(Links.toServed(text, "docs/page.md", Map.of("README.md", "overview.md")))
                .isEqualTo("rules (`deploy/x.yml` in the source code), [start](overview.md#quick-start), `a[i](x)`");
    }

    @Test
    void shouldBeLightAndNeedNoOtherHost() throws IOException {
        for (final String name : files.keySet()) {
            if (name.endsWith(".html")) {
                assertThat(text(name)).doesNotContainPattern("(src|<link [^>]*href)=\"(https?:)?//");
            }
        }
        final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            for (final String name : List.of("reference.html", "docs.css", "docs.js", "search.json")) {
                out.write(files.get(name));
            }
        }
        assertThat(compressed.size()).as("the largest page with the search").isLessThan(MAX_BYTES);
    }

    private static List<Path> mainSources() throws IOException {
        final List<Path> folders = new ArrayList<>();
        for (final String group : List.of("", "apps", "libraries", "tools")) {
            try (Stream<Path> modules = Files.list(ROOT.resolve(group))) {
                modules.map(module -> module.resolve("src/main"))
                        .filter(Files::isDirectory)
                        .forEach(folders::add);
            }
        }
        for (final String folder : List.of("server/src/main", "trading", "operators-page", "status", "proof")) {
            folders.add(ROOT.resolve("web").resolve(folder));
        }
        final List<Path> sources = new ArrayList<>();
        for (final Path folder : folders) {
            try (Stream<Path> all = Files.walk(folder)) {
                all.filter(file -> file.toString().matches(".*\\.(java|js|html)"))
                        .forEach(sources::add);
            }
        }
        return sources;
    }

    /** Skips comments, which are written for readers of the repository. */
    private static Stream<String> codeAboutDocs(final Path source) throws IOException {
        // The plain search spares the regular expressions nearly all lines of the repository.
        return Files.readAllLines(source).stream()
                .filter(line -> line.contains("docs/") || line.contains("exchange manual "))
                .filter(line -> !line.matches("\\s*(/?\\*|//).*"));
    }

    private static boolean isThere(final String from, final String link) {
        final String page = link.replaceFirst("#.*", "");
        final String target = page.isEmpty() ? from : files.containsKey(page) ? page : page + ".html";
        return files.containsKey(target)
                && (!link.contains("#") || text(target).contains("id=\"" + link.replaceFirst(".*#", "") + "\""));
    }

    private static String text(final String name) {
        return new String(files.get(name), StandardCharsets.UTF_8);
    }
}
