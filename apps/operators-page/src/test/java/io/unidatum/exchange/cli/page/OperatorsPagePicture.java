package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.fixtures.web.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Takes the documentation's pictures of a running exchange; {@code make -f Makefile.exchange pictures} runs it. */
@EnabledIfSystemProperty(named = "desk.link", matches = "http.+")
class OperatorsPagePicture {
    @Test
    void shouldShowARunningExchange() throws IOException {
        final String link = System.getProperty("desk.link");
        try (Browser browser = Browser.launch()) {
            browser.size(1300, 760).open(link);
            browser.awaitText("#view", "PostgreSQL is up");
            browser.awaitText("#view", "Fullest disk");
            take(browser, "operators-page");
            browser.open(link.replaceFirst("#.*", "#customer/1001"));
            browser.awaitText("[aria-label=Balances]", "USD");
            browser.awaitText("[aria-label=Deposits]", "USD");
            take(browser, "operators-customer");
            browser.open("http://127.0.0.1:" + System.getenv().getOrDefault("REST_PORT", "8000") + "/status");
            browser.awaitText("#services", "uptime");
            take(browser, "status-page");
        }
    }

    private static void take(final Browser browser, final String name) throws IOException {
        final Path folder = Path.of(System.getProperty("pictures"));
        browser.run("document.documentElement.dataset.theme = 'dark'");
        Files.write(folder.resolve(name + ".png"), browser.picture());
        browser.run("document.documentElement.dataset.theme = 'light'");
        Files.write(folder.resolve(name + "-light.png"), browser.picture());
    }
}
