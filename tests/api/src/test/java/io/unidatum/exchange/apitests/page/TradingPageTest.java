package io.unidatum.exchange.apitests.page;

import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;

/**
 * Tests the trading page in a real browser. The page lists all markets and opens the first, so it has an exchange of
 * its own. The nested classes share it in any order: each case starts with empty books and a reset browser, and only
 * {@link PageOrderCases} makes trades in DEC/USD and ETH/USD.
 */
@Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
class TradingPageTest {
    @BeforeAll
    static void start() {
        PageCases.launch(1);
    }

    @AfterAll
    static void stop() {
        PageCases.close();
    }

    @Nested
    class Orders extends PageOrderCases {}

    @Nested
    @Slow
    class Visitors extends PageVisitorCases {}

    @Nested
    @Slow
    class Exits extends PageExitCases {}

    @Nested
    @Slow
    class History extends PageHistoryCases {}

    @Nested
    @Slow
    class Listings extends PageListingCases {}

    @Nested
    @Slow
    class Slips extends PageSlipCases {}

    @Nested
    @Slow
    class Screens extends PageScreenCases {}

    @Nested
    @Slow
    class Accessibility extends PageAccessibilityCases {}

    @Nested
    @Slow
    class Modules extends PageModuleCases {}

    @Nested
    @Slow
    class Chart extends PageChartCases {}

    @Nested
    @Slow
    class Operation extends PageOperationCases {}
}
