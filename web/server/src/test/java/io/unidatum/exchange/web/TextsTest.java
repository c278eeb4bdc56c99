package io.unidatum.exchange.web;

import static io.unidatum.exchange.web.PageFilesTest.PAGE;
import static io.unidatum.exchange.web.PageFilesTest.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the table of translations against the code that uses them. */
class TextsTest {
    private static final Pattern GAP = Pattern.compile("\\{\\d}");

    /** The layout allows translations to be 50 % longer, plus one word for short labels. */
    private static final double GROWTH = 1.5;

    private static final int WORD = 14;

    private final Texts texts = PAGE.texts();

    @ParameterizedTest
    @ValueSource(strings = {"es", "pt", "tr", "zh", "ar"})
    void shouldTranslateEveryTextWithItsPlaceholdersAndASimilarLength(final String language) {
        assertThat(texts.byLanguage().get(language).keySet()).containsExactlyInAnyOrderElementsOf(said());
        assertThat(texts.byLanguage().get(language)).allSatisfy((english, translated) -> {
            assertThat(translated).isNotBlank().hasSizeLessThanOrEqualTo((int) (english.length() * GROWTH) + WORD);
            assertThat(gaps(translated)).as(translated).isEqualTo(gaps(english));
        });
    }

    @Test
    void shouldPutOneLanguageIntoAPage() {
        assertThat(text(PAGE.page(PageFiles.TRADING, "ar")))
                .contains(
                        "lang=\"ar\" dir=\"rtl\"", texts.byLanguage().get("ar").get("Open orders"))
                .doesNotContain("{{", texts.byLanguage().get("es").get("Open orders"));
        assertThat(text(PAGE.page(PageFiles.TRADING, "en"))).contains("id=\"texts\">{}<");
    }

    @Test
    void shouldPreferTheChosenLanguageToTheBrowsers() {
        assertThat(texts.choose("tr", "pt-BR,pt;q=0.9")).isEqualTo("tr");
        assertThat(texts.choose(null, "de-DE, PT-BR;q=0.9,en;q=0.8")).isEqualTo("pt");
        assertThat(texts.choose("../x", ";,-,,*")).isEqualTo("en");
        assertThat(texts.choose(null, null)).isEqualTo("en");
    }

    @Test
    void shouldGiveEachPageOnlyItsOwnTexts() {
        final String status = texts.byLanguage().get("tr").get("Everything is working");
        final String proof = texts.byLanguage().get("tr").get("Your balances are counted in full");

        assertThat(text(PAGE.page(PageFiles.STATUS, "tr")))
                .contains("lang=\"tr\"", status)
                .doesNotContain(proof);
        assertThat(text(PAGE.page(PageFiles.PROOF, "tr")))
                .contains("lang=\"tr\"", proof)
                .doesNotContain(status);
        assertThat(text(PAGE.page(PageFiles.TRADING, "tr"))).doesNotContain(status, proof);
    }

    private static Set<String> said() {
        final Set<String> said = new TreeSet<>();
        PageFiles.TRANSLATED.forEach(page -> said.addAll(PAGE.textsOf(page)));
        return said;
    }

    private static List<String> gaps(final String text) {
        return GAP.matcher(text).results().map(MatchResult::group).sorted().toList();
    }
}
