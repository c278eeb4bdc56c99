package io.unidatum.exchange.gateway;

import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;

/**
 * People open accounts, log in and trade: in a browser and over HTTP, with a real cluster and PostgreSQL. The topics
 * are nested, so that they share these even where test classes run in several JVMs.
 */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class PeopleTest {
    @BeforeAll
    static void start() throws IOException {
        PeopleExchange.launch();
    }

    @AfterAll
    static void stop() {
        PeopleExchange.close();
    }

    @Nested
    @Order(1)
    class Page extends PeoplePageCases {}

    @Nested
    @Order(2)
    class Sessions extends PeopleSessionCases {}

    @Nested
    @Order(3)
    class Keys extends PeopleKeyCases {}

    @Nested
    @Order(4)
    class Addresses extends PeopleAddressCases {}

    @Nested
    @Order(5)
    class Firms extends PeopleFirmCases {}

    @Nested
    @Order(6)
    class FirmPage extends PeopleFirmPageCases {}

    @Nested
    @Order(7)
    class Support extends PeopleSupportCases {}
}
