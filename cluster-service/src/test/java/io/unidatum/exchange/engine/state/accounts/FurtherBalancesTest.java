package io.unidatum.exchange.engine.state.accounts;

import static io.unidatum.exchange.engine.fixture.EngineFixture.USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.EngineUnderTest;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.SlicedSnapshot;
import io.unidatum.exchange.engine.fixture.StepWriter;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Trades with accounts that have more assets than their records have cells. */
class FurtherBalancesTest {
    private static final long ALICE = 1001;
    private static final long BOB = 1002;

    /** Each of these assets is traded against USD, in the instrument with the same id. */
    private static final int FIRST_ASSET = 10;

    private static final int ASSETS = 12;
    private static final int LAST_ASSET = FIRST_ASSET + ASSETS - 1;

    @Test
    void shouldHoldReleaseEmptyAndRefillAFurtherBalance() {
        final EngineFixture exchange = opened();

        final long orderId = limit(exchange, ALICE, LAST_ASSET, Side.SELL, 2).orderId();
        assertBalance(exchange, 0, 2);
        accept(exchange.cancel(ALICE, orderId));
        assertBalance(exchange, 2, 0);

        accept(limit(exchange, ALICE, LAST_ASSET, Side.SELL, 2));
        accept(limit(exchange, BOB, LAST_ASSET, Side.BUY, 2));
        assertBalance(exchange, 0, 0);
        assertThat(limit(exchange, ALICE, LAST_ASSET, Side.SELL, 1).reason())
                .isEqualTo(RejectReason.INSUFFICIENT_BALANCE);

        accept(limit(exchange, BOB, LAST_ASSET, Side.SELL, 1));
        accept(limit(exchange, ALICE, LAST_ASSET, Side.BUY, 1));
        assertBalance(exchange, 1, 0);
    }

    /** A restored account keeps other assets in its cells than the original does, which must not show. */
    @Test
    @Slow
    void shouldNotDependOnWhereBalancesAreKept() {
        Property.tries(3).check(seeds(), seed -> {
            final Random random = new Random(seed);
            final EngineFixture exchange = opened();
            for (int round = 0; round < 10; round++) {
                final EngineUnderTest restored = new EngineUnderTest();
                restored.restore(exchange.snapshot());
                assertThat(restored.machine.stateHash()).isEqualTo(exchange.machine.stateHash());
                final SlicedSnapshot snapshot = new SlicedSnapshot(exchange.machine);
                boolean isWritten = false;

                for (int step = 0; step < 60; step++) {
                    step(exchange, random);
                    final EngineFixture.Logged last = exchange.log.get(exchange.log.size() - 1);
                    assertThat(restored.apply(new StepWriter.Input(last.time(), last.key(), -1, last.message(), false)))
                            .isEqualTo(last.response());
                    Invariants.check(exchange.machine.state(), "step " + step);
                    assertBalanceCounts(exchange.machine.state());
                    isWritten = isWritten || snapshot.advance(random.nextInt(4));
                }

                if (!isWritten) {
                    snapshot.finish();
                }
                assertThat(restored.machine.stateHash()).isEqualTo(exchange.machine.stateHash());
            }
            assertThat(exchange.machine.tradeCount()).isPositive();
        });
    }

    private static EngineFixture opened() {
        final EngineFixture exchange = EngineFixture.opened();
        exchange.fund(ALICE, "0", "0");
        exchange.fund(BOB, "0", "1000000");
        for (int id = FIRST_ASSET; id <= LAST_ASSET; id++) {
            final int asset = id;
            accept(exchange.operate(c -> c.createAsset(asset, "A" + asset)));
            accept(exchange.operate(c ->
                    c.createInstrument(asset, "A" + asset + "/USD", asset, USD, d("1"), d("1"), d("100"), 50_000)));
            exchange.deposit(ALICE, asset, "2");
        }
        exchange.deposit(ALICE, USD, "1000000");
        accept(exchange.operate(c -> c.setEncodingVersion(EncodingVersions.LAST)));
        return exchange;
    }

    private static void step(final EngineFixture exchange, final Random random) {
        final long account = random.nextBoolean() ? ALICE : BOB;
        final int asset = FIRST_ASSET + random.nextInt(ASSETS);
        final long recentOrder = exchange.machine.acceptedOrderCount() - random.nextInt(4);
        switch (random.nextInt(8)) {
            case 0 -> exchange.cancel(account, recentOrder);
            case 1 -> exchange.amend(account, recentOrder, "10", "1");
            case 2 -> exchange.trade(account, c -> c.massCancel(asset, Side.NULL_VAL));
            default ->
                limit(exchange, account, asset, random.nextBoolean() ? Side.BUY : Side.SELL, 1 + random.nextInt(2));
        }
    }

    private static Response limit(
            final EngineFixture exchange, final long account, final int asset, final Side side, final int quantity) {
        return exchange.trade(
                account,
                c -> c.newOrder(asset, side, OrderType.LIMIT, TimeInForce.GTC, d("10"), quantity * d("1"), ""));
    }

    private static void assertBalance(final EngineFixture exchange, final int available, final int held) {
        final ExchangeState state = exchange.machine.state();
        final int account = state.accounts.get(ALICE);
        final Asset asset = state.assets.get(LAST_ASSET);
        assertThat(state.accounts.available(account, asset)).isEqualTo(available * d("1"));
        assertThat(state.accounts.held(account, asset)).isEqualTo(held * d("1"));
    }

    private static void assertBalanceCounts(final ExchangeState state) {
        long total = 0;
        for (final int account : state.accounts.sorted()) {
            int count = 0;
            for (final Asset asset : state.assets.sorted()) {
                count += state.accounts.holds(account, asset) ? 1 : 0;
            }
            assertThat(state.accounts.balanceCount(account)).isEqualTo(count);
            total += count;
        }
        assertThat(state.accounts.totalBalanceCount()).isEqualTo(total);
    }
}
