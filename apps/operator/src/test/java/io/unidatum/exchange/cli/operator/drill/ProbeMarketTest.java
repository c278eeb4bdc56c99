package io.unidatum.exchange.cli.operator.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProbeMarketTest {
    private final ObjectNode market = JsonNodeFactory.instance
            .objectNode()
            .put("symbol", "ETH/USD")
            .put("quote", "USD")
            .put("status", "open")
            .put("tick_size", "0.01")
            .put("lot_size", "0.001")
            .put("min_quantity", "0.002")
            .put("min_notional", "5");
    private final ObjectNode book = JsonNodeFactory.instance.objectNode().put("status", "open");
    private final ObjectNode trades = JsonNodeFactory.instance.objectNode();

    @BeforeEach
    void fillBook() {
        best("bids", "3000.01");
        best("asks", "3001");
    }

    @Test
    void shouldBidTheSmallestQuantityAtHalfOfTheLowestPrice() {
        assertThat(choose(null).describe()).isEqualTo("post-only bids for 0.004 at 1500 in ETH/USD");

        trades.putArray("trades").addObject().put("price", "1000");
        assertThat(choose(null).describe()).isEqualTo("post-only bids for 0.01 at 500 in ETH/USD");

        market.put("min_notional", "0");
        assertThat(choose(null).describe()).isEqualTo("post-only bids for 0.002 at 500 in ETH/USD");
    }

    @Test
    void shouldMakeOrdersThatCannotTakeAndThatExpire() {
        assertThat(choose(null).order("drill-1", 10_000).toString())
                .contains("\"post_only\":true", "\"GTD\"", "\"expire_time\":\"1970-01-01T00:00:10Z\"");
    }

    @Test
    void shouldRefuseAStaleBookEvenWithAPrice() {
        book.put("stale", true);
        assertThatThrownBy(() -> choose("10")).hasMessageContaining("is stale");
    }

    @Test
    void shouldNeedAPriceWithoutBids() {
        book.putArray("bids");
        assertThatThrownBy(() -> choose(null)).hasMessageContaining("has no bids");
        assertThat(choose("10").describe()).isEqualTo("post-only bids for 0.5 at 10 in ETH/USD");
    }

    @Test
    void shouldRefuseAPriceNearTheMarketOrOffTheTick() {
        assertThatThrownBy(() -> choose("1500.01")).hasMessageContaining("at most 1500.005");
        assertThatThrownBy(() -> choose("1.005")).hasMessageContaining("multiple of the tick");
        assertThatThrownBy(() -> choose("-1")).hasMessageContaining("positive");
        best("bids", "0.01");
        assertThatThrownBy(() -> choose(null)).hasMessageContaining("price of 0 ");
    }

    @Test
    void shouldRefuseAHaltAndAnAuction() {
        for (final String status : List.of("halted", "auction", "cancel_only")) {
            market.put("status", status);
            assertThatThrownBy(() -> choose(null)).hasMessageContaining("ETH/USD is " + status);
        }
    }

    @Test
    void shouldSeeDangerInAFallOrAnAuctionButNotInItsOwnBid() {
        final ProbeMarket probes = choose(null);

        best("bids", "1500");
        assertThat(probes.danger(prices())).isEmpty();
        best("asks", "2200");
        assertThat(probes.danger(prices())).hasValue("ETH/USD has fallen to 2200, near the probes' price");
        book.put("status", "auction");
        assertThat(probes.danger(prices())).hasValue("ETH/USD is now auction");
    }

    private void best(final String side, final String price) {
        book.putArray(side).addArray().add(price).add("1");
    }

    private MarketPrices prices() {
        return MarketPrices.of(book, trades);
    }

    private ProbeMarket choose(final String price) {
        return ProbeMarket.choose(market, prices(), price == null ? null : new BigDecimal(price));
    }
}
