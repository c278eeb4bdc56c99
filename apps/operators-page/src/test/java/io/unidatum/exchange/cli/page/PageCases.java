package io.unidatum.exchange.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.accounts.OneTimeCodes;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.fixtures.web.Browser;
import java.nio.file.Path;
import java.time.Instant;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.openqa.selenium.Keys;

/** Fixtures and operator actions shared by the nested classes of {@link OperatorsPageTest}. */
abstract class PageCases {
    static final String PASSWORD = "correct horse battery";
    static final String MARKUP = "<img src=x onerror=alert(1)>";
    private static final OperatorRole[] ALL = OperatorRole.values();

    static Path folder;
    static Browser browser;
    static PageExchange exchange;
    static String operator;

    private static int logIns;

    @AfterEach
    void shouldLogNoUnexpectedBrowserErrors() {
        // The browser logs 4xx responses as errors, but these tests expect them.
        assertThat(browser.errors()).allMatch(error -> error.contains("the server responded with a status of 40"));
    }

    /** Opens a view as an operator with all roles. */
    static void visit(final String view) {
        if (operator == null || !operator.startsWith("ana")) {
            // Use a new operator, because a TOTP code is valid for only one login and changes every 30 seconds.
            enter("ana" + ++logIns, ALL);
        }
        // Dispatch the event explicitly, so that the view reloads if it is already open.
        browser.run("history.replaceState(null, '', '#" + view + "'); dispatchEvent(new Event('hashchange'))");
    }

    static void enter(final String name, final OperatorRole... roles) {
        final String token = exchange.invite(name, roles);
        browser.open(exchange.url("#invitation=" + token));
        browser.awaitText("#view", "You are " + name);
        // Notices from the previous test may cover a button.
        browser.run("document.querySelector('#notices').replaceChildren()");
        browser.type("#password", PASSWORD);
        browser.type("#code", OneTimeCodes.codeAt(exchange.secretOf(token), Instant.now()) + Keys.ENTER);
        browser.awaitText("#who", name);
        operator = name;
    }

    static void find(final String text) {
        browser.type("#find", text + Keys.ENTER);
        browser.awaitText("#view h2", "Results for “" + text.strip());
    }

    static void awaitRow(final String cells) {
        Awaitility.await().untilAsserted(() -> assertThat(
                        browser.run("return document.querySelector('#view').innerText.replace(/\\s+/g, ' ')"))
                .asString()
                .contains(cells));
    }

    static void choose(final String row, final String action) {
        browser.click("#menu-" + row);
        browser.click("[data-action=" + action + "]");
    }

    static void confirm(final String reason, final String result) {
        review(reason);
        carryOut(result);
    }

    static void review(final String reason) {
        browser.type("#reason", reason + Keys.ENTER);
        browser.awaitText("dialog", "Nothing has been done yet");
    }

    static void carryOut(final String result) {
        browser.press(Keys.ENTER);
        browser.awaitText("#result", result);
        browser.press(Keys.ENTER);
    }

    static void approve(final String shown) {
        browser.click("[id^=approve-approval]");
        browser.awaitText("dialog", shown);
        browser.click("dialog .submit");
    }
}
