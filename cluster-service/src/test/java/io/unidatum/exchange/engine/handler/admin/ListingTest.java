package io.unidatum.exchange.engine.handler.admin;

import static io.unidatum.exchange.engine.fixture.EngineFixture.BTC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.sbe.common.InstrumentStatus.OPEN;
import static io.unidatum.exchange.sbe.common.ListingState.ANNOUNCED;
import static io.unidatum.exchange.sbe.common.ListingState.DELISTED;
import static io.unidatum.exchange.sbe.common.ListingState.LISTED;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OcoMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.assets.AssetDescription;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.CreateInstrumentEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how markets are announced, opened, delisted and named. */
class ListingTest {
    private static final long BTC_DEC = 4;

    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;

    @AfterEach
    void shouldSurviveASnapshot() {
        market.assertRestorable();
    }

    @Test
    void shouldOpenAnAnnouncedMarketByAuctionAtItsTime() {
        accept(exchange.operate(this::announceNewMarket));
        assertThat(market.take())
                .endsWith(
                        "tick 1 lot 1 minimum 5", "listing 4 ANNOUNCED", "status 4 HALTED until 10000 ms (new market)");
        market.assertRejected(RejectReason.INSTRUMENT_HALTED, bidInNewMarket());
        market.assertRejected(RejectReason.NOT_LISTED, exchange.operate(c -> c.setInstrumentStatus(BTC_DEC, OPEN, "")));
        assertThat(market.assertRestorable().nextDeadline()).isEqualTo(market.at(10));

        market.timer(10);
        market.assertEvents("listing 4 LISTED", "status 4 AUCTION until 12000 ms (opening time) by itself");
        accept(bidInNewMarket());
        market.timer(12);

        assertThat(market.take()).endsWith("status 4 OPEN (auction is over) by itself");
        market.assertRejected(RejectReason.ALREADY_LISTED, list(BTC_DEC, ANNOUNCED, market.at(20)));
    }

    @Test
    void shouldRescheduleOnlyToATimeAhead() {
        accept(exchange.operate(this::announceNewMarket));
        market.take();

        market.assertRejected(RejectReason.INVALID_OPEN_TIME, list(BTC_DEC, ANNOUNCED, market.at(0)));
        accept(list(BTC_DEC, ANNOUNCED, market.at(20)));
        accept(list(BTC_DEC, ANNOUNCED, market.at(20)));
        market.timer(19);

        market.assertEvents("listing 4 ANNOUNCED", "status 4 HALTED until 20000 ms (why)");
    }

    @Test
    void shouldCancelEveryOrderOfADelistedMarketAndRelistIt() {
        market.sell("1", "100");
        accept(exchange.trade(MAKER, OcoMessage.of(SELL, "2", "105", "95")));
        market.take();

        assertThat(list(DEC_USD, DELISTED, 0).leavesQuantity()).isEqualTo(3);
        accept(list(DEC_USD, DELISTED, 0));
        market.assertEvents(
                "listing 1 DELISTED",
                "status 1 HALTED (why)",
                "cancelled 1 1 DELISTED",
                "cancelled 2 2 DELISTED",
                "cancelled 3 2 DELISTED");
        accept(exchange.operate(c -> c.setInstrumentStatus(0, OPEN, "")));
        assertThat(market.sell("1", "100").reason()).isEqualTo(RejectReason.INSTRUMENT_HALTED);

        accept(list(DEC_USD, LISTED, 0));
        accept(market.sell("1", "100"));
    }

    @Test
    void shouldDelistALargeBookInSlices() {
        exchange.machine.state().purges.threshold(1);
        exchange.machine.state().purges.sliceSize(1);
        market.sell("1", "100");
        market.buy("1", "99");
        assertThat(list(DEC_USD, DELISTED, 0).leavesQuantity()).isEqualTo(2);
        market.take();

        market.timer(1);
        market.assertEvents("cancelled 1 1 DELISTED");
        market.assertRejected(RejectReason.OVERLOADED, list(DEC_USD, LISTED, 0));
        final ExchangeStateMachine restored = market.assertRestorable();
        market.timer(2);
        restored.onTimer(market.at(2));

        market.assertEvents("cancelled 2 1 DELISTED");
        assertThat(restored.chainHash()).isEqualTo(exchange.machine.chainHash());
    }

    @Test
    void shouldRefuseNamesThatCouldMeanTwoThings() {
        createAssets(exchange);
        accept(create(exchange, 4, "AR/BUSD", 4, 5));

        assertThat(create(exchange, 5, "ARB/USD", 6, USD).reason()).isEqualTo(RejectReason.AMBIGUOUS_NAME);
        assertThat(create(exchange, 5, "A/LL", 7, 8).reason()).isEqualTo(RejectReason.AMBIGUOUS_NAME);
        assertThat(exchange.operate(c -> c.createAsset(9, "42")).reason()).isEqualTo(RejectReason.AMBIGUOUS_NAME);
        accept(exchange.operate(c -> c.createAsset(9, "1INCH")));
    }

    @Test
    void shouldKeepStoredMarketsWhoseNamesCollide() {
        final MarketFixture old = new MarketFixture(EncodingVersions.GROUPS);
        createAssets(old.exchange);
        accept(create(old.exchange, 4, "AR/BUSD", 4, 5));
        accept(create(old.exchange, 5, "ARB/USD", 6, USD));

        accept(old.exchange.operate(c -> c.setEncodingVersion(EncodingVersions.MIN_SERVED)));

        assertThat(old.assertRestorable().instrumentCount()).isEqualTo(5);
    }

    @Test
    void shouldTakeNewFieldsThatAreLeftZeroAsNotGiven() {
        accept(exchange.operate(c -> {
            c.next()
                    .createAssetWithDescription()
                    .assetId(4)
                    .name("ETH")
                    .scale(0)
                    .decimals((short) 0);
            return c.message();
        }));
        accept(exchange.operate(c -> {
            c.next()
                    .createInstrumentWithListing()
                    .instrumentId(4)
                    .symbol("ETH/USD")
                    .baseAsset(4)
                    .quoteAsset(USD)
                    .tickSize(d("1"))
                    .lotSize(d("1"))
                    .maxOrderQuantity(d("1"))
                    .protectionBand(1);
            final byte[] message = c.message();
            message[MessageHeaderEncoder.ENCODED_LENGTH + CreateInstrumentEncoder.listingEncodingOffset()] = 0;
            return message;
        }));

        assertThat(exchange.machine.state().assets.get(4).description()).isEqualTo(AssetDescription.DEFAULT);
        assertThat(exchange.machine.state().instruments.get(4).status()).isEqualTo(OPEN);
    }

    private byte[] announceNewMarket(final Commands commands) {
        commands.next()
                .createInstrumentWithListing()
                .instrumentId(BTC_DEC)
                .symbol("BTC/DEC")
                .baseAsset(BTC)
                .quoteAsset(DEC)
                .tickSize(d("1"))
                .lotSize(d("1"))
                .maxOrderQuantity(d("100"))
                .protectionBand(1)
                .minNotional(d("5"))
                .listing(ANNOUNCED)
                .openTime(market.at(10))
                .openingAuctionNs(2 * SECOND);
        return commands.message();
    }

    private Response bidInNewMarket() {
        return exchange.trade(
                TAKER, c -> c.newOrder(BTC_DEC, BUY, OrderType.LIMIT, TimeInForce.GTC, d("5"), d("1"), ""));
    }

    private Response list(final long instrument, final ListingState listing, final long openTime) {
        return exchange.operate(c -> c.setListing(instrument, listing, openTime, 0));
    }

    private static void createAssets(final EngineFixture target) {
        final List<String> names = List.of("AR", "BUSD", "ARB", "A", "LL");
        names.forEach(name -> accept(target.operate(c -> c.createAsset(4 + names.indexOf(name), name))));
    }

    private static Response create(
            final EngineFixture target, final long id, final String symbol, final int base, final int quote) {
        return target.operate(c -> c.createInstrument(id, symbol, base, quote, d("1"), d("1"), d("1"), 1));
    }
}
