package io.unidatum.exchange.apitests.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.web.Browser;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Fixtures shared by the nested classes of {@link TradingPageTest}, which starts and stops them. */
abstract class PageCases {
    static final int PORT = FreePorts.basePort(1);

    static Browser browser;
    static Exchange exchange;

    static void launch(final int members) {
        browser = Browser.borrow();
        exchange = Exchange.launch(members);
        exchange.gateway(ctx -> ctx.restPort = PORT);
    }

    static void close() {
        CloseHelper.closeAll(browser, exchange);
    }

    @BeforeEach
    void sitAtADesk() {
        browser.size(1440, 900);
    }

    @AfterEach
    void shouldLogNoUnexpectedBrowserErrors() {
        // Network errors are expected, because tests stop the gateway and it has no ledger adapter to call.
        assertThat(browser.errors())
                .allMatch(error -> error.contains("net::ERR_") || error.contains("Failed to load resource"));
    }

    @AfterEach
    void cleanUp() {
        browser.reset();
        final RestClient rest = new RestClient(PORT);
        for (int i = 0; i < Exchange.ACCOUNTS; i++) {
            rest.as(ExchangeTestCluster.FIRST_ACCOUNT + i).delete("/api/v1/orders?all=true");
        }
        await("empty books").untilAsserted(() -> {
            for (final String market : List.of("DEC-USD", "BTC-USD", "ETH-USD")) {
                final JsonNode book =
                        rest.get("/api/v1/market/" + market + "/orderbook").json();
                assertThat(book.get("bids")).isEmpty();
                assertThat(book.get("asks")).isEmpty();
            }
        });
    }

    /** The account buys 0.01 BTC at each of the prices. */
    static void tradeBitcoin(final long account, final int... prices) {
        for (final int price : prices) {
            bitcoin(new RestClient(PORT).as(1010), "sell", price);
            bitcoin(new RestClient(PORT).as(account), "buy", price);
        }
    }

    static void bitcoin(final RestClient trader, final String side, final int price) {
        final String body =
                "{\"symbol\":\"BTC/USD\",\"side\":\"%s\",\"type\":\"limit\",\"quantity\":0.01,\"price\":%d}";
        assertThat(trader.post("/api/v1/orders", body.formatted(side, price)).status())
                .isEqualTo(201);
    }

    /** Waits for text that spans several cells of a table, however many lines the screen gives them. */
    static void awaitCells(final String selector, final String cells) {
        await(selector).untilAsserted(() -> assertThat(browser.text(selector).replaceAll("\\s+", " "))
                .contains(cells));
    }

    static String url(final String query) {
        return url(PORT, query);
    }

    static String url(final int port, final String query) {
        return "http://localhost:" + port + "/" + query;
    }
}
