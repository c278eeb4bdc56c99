package io.unidatum.exchange.cli.page;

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
class OperatorsPageTest {
    @BeforeAll
    static void start(@TempDir final Path folder) throws IOException {
        PageCases.folder = folder;
        PageCases.browser = Browser.borrow().size(1300, 900);
        PageCases.exchange = new PageExchange(folder, 9);
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(PageCases.browser, PageCases.exchange);
    }

    @Nested
    class Access extends PageAccessCases {}

    @Nested
    class Markets extends PageMarketCases {}

    @Nested
    class Customers extends PageCustomerCases {}

    @Nested
    class Money extends PageMoneyCases {}

    @Nested
    class Revenue extends PageRevenueCases {}

    @Nested
    class Overview extends PageOverviewCases {}
}
