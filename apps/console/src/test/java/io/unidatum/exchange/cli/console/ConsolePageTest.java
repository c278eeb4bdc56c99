package io.unidatum.exchange.cli.console;

import io.unidatum.exchange.fixtures.web.Browser;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the operators' page in a browser against a real exchange. Each case has its own accounts and markets. The cases
 * are nested classes, so that they share the exchange and the browser.
 */
@Slow
@Timeout(300)
@Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
class ConsolePageTest {
    @BeforeAll
    static void start(@TempDir final Path folder) throws IOException {
        ConsoleCases.folder = folder;
        ConsoleCases.browser = Browser.borrow().size(1300, 900);
        ConsoleCases.exchange = new ConsoleExchange(folder, 9);
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(ConsoleCases.browser, ConsoleCases.exchange);
    }

    @Nested
    class Access extends ConsoleAccessCases {}

    @Nested
    class Markets extends ConsoleMarketCases {}

    @Nested
    class Customers extends ConsoleCustomerCases {}

    @Nested
    class Money extends ConsoleMoneyCases {}

    @Nested
    class Revenue extends ConsoleRevenueCases {}

    @Nested
    class Overview extends ConsoleOverviewCases {}
}
