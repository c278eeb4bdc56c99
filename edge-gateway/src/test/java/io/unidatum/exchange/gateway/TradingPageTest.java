package io.unidatum.exchange.gateway;

import io.unidatum.exchange.node.FreePorts;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;

/**
 * People trade in a real browser, over a real cluster of three. The topics are nested, so that they share both even
 * where test classes run in several JVMs.
 */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class TradingPageTest {
    @BeforeAll
    static void start() {
        PageCases.browser = Browser.launch();
        PageCases.exchange = Exchange.launch(3, FreePorts.basePort(1));
        PageCases.startGateway(true);
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(PageCases.browser, PageCases.gateway, PageCases.exchange);
    }

    @Nested
    @Order(1)
    class Orders extends PageOrderCases {}

    @Nested
    @Order(2)
    class Accessibility extends PageAccessibilityCases {}

    @Nested
    @Order(3)
    class Modules extends PageModuleCases {}

    @Nested
    @Order(4)
    class Chart extends PageChartCases {}

    @Nested
    @Order(5)
    class Operation extends PageOperationCases {}
}
