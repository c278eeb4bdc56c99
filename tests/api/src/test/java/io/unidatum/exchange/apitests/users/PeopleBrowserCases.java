package io.unidatum.exchange.apitests.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.fixtures.web.Browser;
import org.junit.jupiter.api.AfterEach;

/** Steps that the browser tests of user accounts share. */
abstract class PeopleBrowserCases extends PeopleExchange {
    private static final int[][] SCREENS = {{390, 664}, {1536, 730}, {1366, 650}};

    private static final String OUT_OF_SIGHT = """
        const elements = [...document.querySelectorAll('%s')];
        const isHit = (element) => {
          const { left, right, top, bottom } = element.getBoundingClientRect();
          return left >= 0 && right <= innerWidth && bottom <= innerHeight
            && element.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
        };
        return elements.length === 0 ? 'no match'
          : elements.filter((element) => !isHit(element)).map((element) => element.outerHTML).join();
        """;

    @AfterEach
    void shouldHaveNoScriptErrors() {
        assertThat(browser().errors()).allMatch(error -> error.contains("Failed to load resource"));
    }

    /** Opens a page in a language, with a person's session unless that is null. */
    static Browser visit(final String path, final String language, final Person person) {
        final String origin = "http://localhost:" + PORT;
        final Browser browser = browser().size(1366, 650).open(origin + "/docs/people");
        browser.run("document.cookie = 'language=" + language + "; path=/'");
        if (person != null) {
            browser.run("document.cookie = '" + person.cookie() + "; path=/api/'");
        }
        return browser.open(origin + path);
    }

    /** Checks that elements can be seen without scrolling on a phone and two laptops. */
    static void assertInSight(final String name, final String selector) {
        for (final int[] screen : SCREENS) {
            browser().size(screen[0], screen[1]);
            await(name + " at " + screen[0]).untilAsserted(() -> {
                assertThat(browser().run(OUT_OF_SIGHT.formatted(selector))).isEqualTo("");
                assertThat((Long) browser().run("return document.documentElement.scrollWidth"))
                        .isLessThanOrEqualTo(screen[0]);
            });
            browser().saveScreenshot(name + "-" + screen[0]);
        }
    }
}
