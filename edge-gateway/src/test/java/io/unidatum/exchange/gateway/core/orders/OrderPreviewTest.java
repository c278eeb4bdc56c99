package io.unidatum.exchange.gateway.core.orders;

import static io.unidatum.exchange.gateway.core.orders.PreviewMarket.FIRST_ACCOUNT;
import static io.unidatum.exchange.gateway.core.orders.PreviewMarket.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.client.OrderVerdict;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares order previews with the state machine's actual results. */
class OrderPreviewTest {
    private static final int ACCOUNTS = 4;
    private static final int ORDERS = 500;
    private static final List<OrderType> TYPES = List.of(
            OrderType.LIMIT,
            OrderType.LIMIT,
            OrderType.LIMIT,
            OrderType.LIMIT,
            OrderType.MARKET,
            OrderType.STOP,
            OrderType.STOP_LIMIT,
            OrderType.TAKE_PROFIT,
            OrderType.TAKE_PROFIT_LIMIT,
            OrderType.TRAILING_STOP);
    private static final List<InstrumentStatus> STATUSES =
            List.of(InstrumentStatus.OPEN, InstrumentStatus.POST_ONLY, InstrumentStatus.OPEN, InstrumentStatus.AUCTION);
    private static final int ORDERS_PER_STATUS = 40;
    private static final List<TimeInForce> LASTS = List.of(
            TimeInForce.GTC, TimeInForce.GTC, TimeInForce.DAY, TimeInForce.GTD, TimeInForce.IOC, TimeInForce.FOK);
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    @ParameterizedTest
    @ValueSource(ints = {EncodingVersions.MIN_SERVED, EncodingVersions.SAFEGUARDS})
    void shouldPredictTheStateMachinesDecision(final int encodingVersion) {
        final Set<String> outcomes = new HashSet<>();
        for (int seed = 0; seed < 3; seed++) {
            final Random random = new Random(seed);
            final PreviewMarket market = new PreviewMarket(ACCOUNTS, encodingVersion);
            market.limit(FIRST_ACCOUNT + 1, 8 * ONE, 600 * ONE, 0);
            market.limit(FIRST_ACCOUNT + 2, 0, 0, 15 * ONE);
            for (int i = 0; i < ORDERS; i++) {
                if (i % ORDERS_PER_STATUS == 0) {
                    market.become(STATUSES.get(i / ORDERS_PER_STATUS % STATUSES.size()));
                }
                market.cancelStopsOnStandby();
                final long account = FIRST_ACCOUNT + random.nextInt(ACCOUNTS);
                final OrderSpec order = order(random, market.now());
                final List<String> trial = trial(market, account, order);
                assertThat(trial)
                        .as("order %d of seed %d, of account %d: %s", i, seed, account, order)
                        .isEqualTo(market.place(account, order));
                outcomes.add(trial.get(0));
            }
        }
        assertThat(outcomes)
                .contains("new", "partially_filled", "filled", "cancelled", "POST_ONLY_WOULD_TAKE")
                .contains("UNSUPPORTED", "INVALID_DISPLAY_QUANTITY", "INVALID_EXPIRE_TIME")
                .contains("ACCOUNT_QUANTITY_LIMIT", "ACCOUNT_NOTIONAL_LIMIT", "POSITION_LIMIT");
    }

    /**
     * Previews a sell stop that triggers at the last price of 100. The book has one bid, from either the same account
     * or another.
     */
    @ParameterizedTest
    @CsvSource({"false, 80, false, cancelled", "true, 80, false, new", "true, 99, true, new", "false, 93, false, new"})
    void shouldPredictWhetherATriggeredStopStaysOpen(
            final boolean persistent, final long bid, final boolean isOwnBid, final String status) {
        final PreviewMarket market = new PreviewMarket(2);
        market.collar(50_000);
        market.submit(FIRST_ACCOUNT, limit(Side.BUY).build());
        market.submit(FIRST_ACCOUNT + 1, limit(Side.SELL).build());
        market.submit(
                isOwnBid ? FIRST_ACCOUNT : FIRST_ACCOUNT + 1,
                limit(Side.BUY).price(bid * ONE).build());
        final OrderSpec stop = plain(Side.SELL, OrderType.STOP)
                .stopPrice(100 * ONE)
                .persistent(persistent)
                .build();

        assertThat(trial(market, FIRST_ACCOUNT, stop)).startsWith(status).isEqualTo(market.place(FIRST_ACCOUNT, stop));
    }

    @Test
    void shouldPredictThatAReachedStopEntersAnAuction() {
        final PreviewMarket market = new PreviewMarket(2);
        market.submit(FIRST_ACCOUNT, limit(Side.BUY).build());
        market.submit(FIRST_ACCOUNT + 1, limit(Side.SELL).build());
        market.become(InstrumentStatus.AUCTION);
        final OrderSpec stop =
                plain(Side.SELL, OrderType.STOP).stopPrice(100 * ONE).build();

        final JsonNode preview =
                new OrderPreview(stop, market.test(FIRST_ACCOUNT, stop), market.view, FIRST_ACCOUNT).outcome();

        assertThat(preview.get("waiting_for_trigger").asBoolean()).isFalse();
    }

    @Test
    void shouldNotRevealHiddenQuantity() {
        final PreviewMarket market = new PreviewMarket(2);
        market.submit(FIRST_ACCOUNT, limit(Side.SELL).displayQuantity(ONE).build());

        assertThat(trial(market, FIRST_ACCOUNT + 1, limit(Side.BUY).build())).startsWith("partially_filled", "1");
    }

    @Test
    void shouldNotRevealAStopThatWaitsForLiquidity() {
        final PreviewMarket market = new PreviewMarket(2, EncodingVersions.SAFEGUARDS);
        market.submit(FIRST_ACCOUNT, limit(Side.BUY).build());
        market.submit(FIRST_ACCOUNT + 1, limit(Side.SELL).build());
        market.submit(
                FIRST_ACCOUNT,
                plain(Side.SELL, OrderType.STOP).stopPrice(100 * ONE).build());
        final OrderSpec bid = limit(Side.BUY).build();

        assertThat(trial(market, FIRST_ACCOUNT + 1, bid)).startsWith("new", "0");
        assertThat(market.place(FIRST_ACCOUNT + 1, bid)).startsWith("filled", "10");
    }

    private static List<String> trial(final PreviewMarket market, final long account, final OrderSpec order) {
        try {
            final OrderVerdict verdict = market.test(account, order);
            final JsonNode json = new OrderPreview(order, verdict, market.view, account).outcome();
            return Stream.of("status", "filled_quantity", "average_price", "fee")
                    .map(field -> json.path(field).asText())
                    .toList();
        } catch (final ApiException refused) {
            return List.of(refused.getMessage().split(":")[0]);
        }
    }

    private static OrderSpec order(final Random random, final long now) {
        final OrderSpec order = order(random);
        return random.nextInt(4) == 0 ? strange(order, random, now) : order;
    }

    /** Returns a copy of the order with random terms, which are usually incompatible. */
    private static OrderSpec strange(final OrderSpec order, final Random random, final long now) {

        final TimeInForce timeInForce = LASTS.get(random.nextInt(LASTS.size()));
        final long display =
                List.of(0L, 0L, ONE / 100, ONE / 1_000, ONE, 5 * ONE).get(random.nextInt(6));
        return order.toBuilder()
                .timeInForce(timeInForce)
                .postOnly(random.nextInt(4) == 0)
                .displayQuantity(display)
                .expireTime(timeInForce == TimeInForce.GTD ? now + random.nextLong(-DAY_NS, DAY_NS) : 0)
                .build();
    }

    private static OrderSpec order(final Random random) {
        final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        final OrderType type = TYPES.get(random.nextInt(TYPES.size()));
        final boolean isMarket = type == OrderType.MARKET;
        final boolean hasLimitPrice = OrderTypes.hasLimitPrice(type);
        final boolean isByAmount = isMarket && side == Side.BUY && random.nextBoolean();
        final List<TimeInForce> lasts =
                List.of(TimeInForce.GTC, TimeInForce.GTC, TimeInForce.GTC, TimeInForce.IOC, TimeInForce.FOK);
        final TimeInForce timeInForce =
                isMarket ? TimeInForce.IOC : lasts.get(random.nextInt(hasLimitPrice ? lasts.size() : 1));
        final OrderSpec.Builder order = OrderSpec.builder()
                .instrumentId(PreviewMarket.INSTRUMENT.instrumentId())
                .side(side)
                .type(type)
                .timeInForce(timeInForce)
                .prevention(SelfTradePrevention.get((short) (1 + random.nextInt(4))))
                .postOnly(hasLimitPrice && timeInForce == TimeInForce.GTC && random.nextInt(8) == 0)
                .reduceOnly(random.nextInt(6) == 0)
                .price(hasLimitPrice ? price(random) : 0)
                .quantity(isByAmount ? 0 : (1 + random.nextInt(9)) * ONE);
        if (type != OrderType.TRAILING_STOP) {
            order.stopPrice(OrderTypes.isConditional(type) ? price(random) : 0)
                    .quoteAmount(isByAmount ? (50 + random.nextInt(1_500)) * ONE : 0);
        } else if (random.nextBoolean()) {
            order.trailingOffset(random.nextInt(1, 4) * ONE);
        } else {
            // The smallest trailing rates amount to less than one tick.
            order.trailingRate(random.nextInt(1, 300));
        }
        return order.build();
    }

    private static long price(final Random random) {
        return (95 + random.nextInt(10)) * ONE;
    }

    private static OrderSpec.Builder limit(final Side side) {
        return plain(side, OrderType.LIMIT).price(100 * ONE);
    }

    private static OrderSpec.Builder plain(final Side side, final OrderType type) {
        return OrderSpec.builder()
                .instrumentId(PreviewMarket.INSTRUMENT.instrumentId())
                .side(side)
                .type(type)
                .timeInForce(TimeInForce.GTC)
                .quantity(10 * ONE);
    }
}
