package io.unidatum.exchange.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.testing.Slow;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files that a browser loads for the pages. */
class PageFilesTest {
    static final PageFiles PAGE = new PageFiles(new Brand());

    private static final Pattern IMPORT = Pattern.compile("from '([^']+)'");
    private static final Pattern NAMED = Pattern.compile("\"page/\\w+/([^\"]+)\"");
    private static final int MAX_BYTES = 300_000;
    private static final int MAX_FILES = 5;

    /**
     * The first paint needs only the page and its style sheet, which should fit in two round trips of TCP slow start.
     */
    private static final int MAX_FIRST_SCREEN_BYTES = 30_000;

    @Test
    void shouldServeEveryModuleThatIsImported() {
        final Set<String> imported = new TreeSet<>();
        PAGE.files().forEach((name, file) -> {
            final Matcher imports = IMPORT.matcher(text(file));
            while (!name.startsWith("uplot/") && imports.find()) {
                imported.add(Path.of(name)
                        .resolveSibling(imports.group(1))
                        .normalize()
                        .toString());
            }
        });

        assertThat(imported).isNotEmpty().isSubsetOf(PAGE.files().keySet());
    }

    @Test
    void shouldStaySmallAndLoadInFewRequests() {
        for (final String language : PAGE.texts().byLanguage().keySet()) {
            final PageFile page = PAGE.page(PageFiles.TRADING, language);
            final List<String> named = NAMED.matcher(text(page))
                    .results()
                    .map(found -> found.group(1))
                    .distinct()
                    .toList();

            assertThat(named).hasSizeBetween(1, MAX_FILES);
            assertThat(page.compressed().length + bytes(named, "")).isLessThan(MAX_BYTES);
            assertThat(page.compressed().length + bytes(named, ".css")).isLessThan(MAX_FIRST_SCREEN_BYTES);
        }
        // Sum all pages, excluding bundles because they duplicate other files.
        assertThat(PAGE.files().entrySet().stream()
                                .filter(file -> !file.getKey().contains(".bundle."))
                                .mapToInt(file -> file.getValue().compressed().length)
                                .sum()
                        + PAGE.page(PageFiles.TRADING, "en").compressed().length)
                .isLessThan(MAX_BYTES);
        assertThat(text(PAGE.files().get("main.bundle.js"))).doesNotContainPattern(IMPORT);
        assertThat(text(PAGE.files().get("trading.bundle.css"))).doesNotContain("@import");
    }

    @Test
    void shouldNameNoOtherHost() {
        PAGE.files().forEach((name, file) -> {
            if (!name.startsWith("uplot/")) {
                assertThat(text(file).replace("http://www.w3.org/2000/svg", ""))
                        .as(name)
                        .doesNotContain("http://", "https://");
            }
        });
    }

    @Test
    void shouldRefuseToBundleModulesThatWouldBehaveDifferently() {
        final Map<String, String> modules = Map.of(
                "a.js", "import { b } from './b.js';\nexport const a = 1;\n",
                "b.js", "import { a } from './a.js';\nexport const b = 2;\n",
                "c.js", "export let c = 3;\n");

        assertThatThrownBy(() -> Bundle.script("a.js", modules::get)).hasMessageContaining("cycle");
        assertThatThrownBy(() -> Bundle.script("c.js", modules::get)).hasMessageContaining("export let c");
    }

    @Test
    void shouldShowTheOperatorsBrand(@TempDir final Path folder) throws IOException {
        final Brand brand = new Brand();
        brand.name = Brand.Name.of("<Kauri> & \"Co\" $1");
        brand.logoFile = Files.writeString(folder.resolve("Logo.SVG"), "<svg/>");
        brand.accent = Colour.of("FFD700");
        brand.links = Brand.Links.of("Terms = https://example.com/?a=1&b=2, Help=mailto:help@example.com");

        final PageFiles branded = new PageFiles(brand);

        assertThat(text(branded.page(PageFiles.TRADING, "es")))
                .contains("<title>&lt;Kauri> &amp; &quot;Co&quot; $1</title>", ">Terms</a>", ">Help</a>")
                .contains("href=\"https://example.com/?a=1&amp;b=2\"");
        assertThat(text(branded.files().get("logo"))).isEqualTo("<svg/>");
        assertThat(text(branded.files().get("trading.bundle.css"))).contains("--brand-accent-dark: #ffd700;");
        assertThat(new JsonObject(text(branded.files().get("manifest.json"))).getString("name"))
                .isEqualTo(brand.name.text());
        assertThat(branded.version()).isNotEqualTo(PAGE.version());
    }

    @Test
    @Slow
    void shouldShareFilesOnlyBetweenEqualBrands() {
        final Brand named = new Brand();
        named.name = Brand.Name.of("Kauri");
        final Brand coloured = new Brand();
        coloured.up = Colour.of("FFD700");
        final Brand linked = new Brand();
        linked.links = Brand.Links.of("Help=mailto:help@example.com");

        assertThat(PageFiles.of(new Brand())).isSameAs(PageFiles.of(new Brand()));
        assertThat(List.of(new Brand(), named, coloured, linked))
                .extracting(brand -> PageFiles.of(brand).version())
                .doesNotHaveDuplicates();
    }

    @Test
    void shouldRefuseABrandThatCannotBeShown() {
        final Brand brand = new Brand();
        brand.logoFile = Path.of("missing.png");

        assertThatThrownBy(() -> new PageFiles(brand)).hasMessage("BRAND_LOGO_FILE cannot be read: missing.png");
        assertThatThrownBy(() -> Brand.Links.of("Terms=javascript:alert(1)")).hasMessageContaining("not a link");
        assertThatThrownBy(() -> Colour.of("red; }")).hasMessageContaining("six hex digits");
    }

    @Test
    void shouldMakeEveryColourReadableInBothThemes() {
        new Random(1).ints(1_000, 0, 1 << 24).mapToObj(Colour::new).forEach(colour -> {
            for (final Colour ground : List.of(Colour.DARK_BACKGROUND, Colour.LIGHT_BACKGROUND)) {
                assertThat(colour.readableOn(ground).contrast(ground)).isGreaterThanOrEqualTo(4.5);
            }
        });
        assertThat(PageFiles.resource("theme.css"))
                .contains(Colour.DARK_BACKGROUND + ";", Colour.LIGHT_BACKGROUND + ";");
    }

    private static int bytes(final List<String> names, final String ending) {
        return names.stream()
                .filter(name -> name.endsWith(ending))
                .mapToInt(name -> PAGE.files().get(name).compressed().length)
                .sum();
    }

    static String text(final PageFile file) {
        return new String(file.plain(), StandardCharsets.UTF_8);
    }
}
