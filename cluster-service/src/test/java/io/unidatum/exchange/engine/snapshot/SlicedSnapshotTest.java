package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.sun.management.ThreadMXBean;
import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.EngineUnderTest;
import io.unidatum.exchange.engine.fixture.HistoryOpening;
import io.unidatum.exchange.engine.fixture.MachineFacts;
import io.unidatum.exchange.engine.fixture.ModelledExchange;
import io.unidatum.exchange.engine.fixture.SlicedSnapshot;
import io.unidatum.exchange.engine.fixture.StepWriter;
import io.unidatum.exchange.engine.fixture.Steps;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.RequestStore;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Checks that a snapshot written in slices between commands equals one written at once. {@link ModelledExchange} also
 * checks every step.
 */
class SlicedSnapshotTest {
    private static final long BUYER = 1000;
    private static final long SELLER = 1001;
    private static final KeyedSnapshotSink DISCARD = (key, buffer, offset, length) -> {};

    @Test
    @Slow
    void shouldNotDependOnHowSlicesCommandsAndElectionsInterleave() {
        Property.tries(4).check(seeds(), seed -> {
            final Random random = new Random(seed);
            final ModelledExchange exchange = new ModelledExchange();
            Steps.random(random, 300).forEach(exchange::step);
            replayInSlices(exchange.log, random);
        });
    }

    @Test
    @Slow
    void shouldKeepItsVersionWhileLaterOnesAreSwitchedOn() {
        Property.tries(2).check(seeds(), seed -> {
            final Random random = new Random(seed);
            final EngineFixture exchange = HistoryOpening.of(1);
            final StepWriter writer = new StepWriter(new MachineFacts(exchange.machine), exchange.now);
            for (final int version :
                    IntStream.rangeClosed(2, EncodingVersions.LAST).toArray()) {
                for (int i = 0; i < 30; i++) {
                    final StepWriter.Input input = writer.toSingleInput(Steps.forReaders(random), exchange.now, 0);
                    if (input.message() != null) {
                        exchange.send(input.key(), input.message());
                    }
                }
                accept(exchange.operate(c -> c.setEncodingVersion(version)));
            }
            replayInSlices(
                    exchange.log.stream()
                            .map(sent -> new StepWriter.Input(sent.time(), sent.key(), 0, sent.message(), false))
                            .toList(),
                    random);
        });
    }

    @Test
    void shouldKeepKeysAndRequestsThatChangeOnEitherSideOfTheScan() {
        for (int scanned = 0; scanned < 50; scanned += 2) {
            final EngineFixture exchange = withBids(3);
            final long requestId = exchange.commands.requestId;
            accept(exchange.operate(BUYER, c -> c.setApiKey(2, 1, true)));
            accept(exchange.operate(BUYER, c -> c.setApiKey(4, 1, true)));
            final SlicedSnapshot snapshot = new SlicedSnapshot(exchange.machine);
            assertThat(snapshot.advance(scanned)).isFalse();

            final RequestStore requests = exchange.machine.state().requests;
            requests.extend(
                    requests.find(exchange.commands.requestIdHigh, requestId),
                    exchange.now + 20 * EngineFixture.SECOND);
            for (final long id : new long[] {1, 2, 3, 4, 5, 4}) {
                accept(exchange.operate(BUYER, c -> c.setApiKey(id, 2, false)));
            }

            snapshot.finish();
        }
    }

    @Test
    void shouldKeepTheChargesOfASpendingLimitThatIsLifted() {
        final EngineFixture exchange = withBids(0);
        accept(exchange.operate(c -> c.setEncodingVersion(EncodingVersions.LAST)));
        accept(exchange.operate(BUYER, c -> c.setApiKey(1, 1, true)));
        accept(exchange.operate(
                BUYER, c -> c.setSpendingLimit(1, "USD", EngineFixture.d("100"), SpendingPeriod.TOTAL)));
        exchange.commands.actor = 1;
        accept(exchange.limit(BUYER, Side.BUY, "1", "10"));
        exchange.commands.actor = 0;
        final SlicedSnapshot snapshot = new SlicedSnapshot(exchange.machine);

        accept(exchange.operate(BUYER, c -> c.setSpendingLimit(1, "", 0, SpendingPeriod.TOTAL)));

        snapshot.finish();
    }

    @Test
    void shouldCopyNoMoreAtOnceFromALargerState() {
        final EngineFixture large = withBids(1000);
        final SlicedSnapshot snapshot = new SlicedSnapshot(large.machine);
        final int atBeginning = snapshot.messageCount();
        assertThat(atBeginning).isEqualTo(new SlicedSnapshot(withBids(1).machine).messageCount());

        accept(large.limit(SELLER, Side.SELL, "1", "10"));
        snapshot.advance(10);

        assertThat(snapshot.messageCount() - atBeginning).isLessThan(30);
        snapshot.finish();
    }

    @Test
    void shouldCopyOrdersAndAccountsWithoutAllocating() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final ExchangeStateMachine machine = withBids(200).machine;
        long allocated = Long.MAX_VALUE;
        for (int round = 0; round < 6 && allocated != 0; round++) {
            machine.beginSnapshot(DISCARD);
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int id = 1; id <= 200; id++) {
                machine.state().openOrders.get(id);
            }
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
            machine.abandonSnapshot();
        }
        assertThat(allocated).isZero();
    }

    @Test
    void shouldFailIfMoneyChangesWithoutTheBarrier() {
        final ExchangeStateMachine machine = withBids(1).machine;
        final ExchangeState state = machine.state();
        final int account = state.accounts.get(BUYER);
        machine.beginSnapshot(DISCARD);

        state.accounts.addAvailable(account, state.assets.get(EngineFixture.USD), 1);

        assertThatIllegalStateException()
                .isThrownBy(() -> machine.continueSnapshot(Integer.MAX_VALUE))
                .withMessageContaining("do not add up");
    }

    private static EngineFixture withBids(final int count) {
        final EngineFixture exchange = EngineFixture.opened();
        exchange.fund(BUYER, "1", "1000000");
        exchange.fund(SELLER, "10", "1");
        for (int i = 0; i < count; i++) {
            accept(exchange.limit(BUYER, Side.BUY, "1", "10"));
        }
        return exchange;
    }

    private static void replayInSlices(final List<StepWriter.Input> log, final Random random) {
        for (final int maxSlice : new int[] {8, 64, 512, Integer.MAX_VALUE}) {
            final EngineUnderTest engine = new EngineUnderTest();
            final ExchangeStateMachine machine = engine.machine;
            SlicedSnapshot snapshot = null;
            for (final StepWriter.Input input : log) {

                snapshot = snapshot == null ? new SlicedSnapshot(machine) : snapshot;
                if (random.nextInt(8) == 0) {
                    machine.onNewTerm(input.time());
                }
                engine.apply(input);
                if (random.nextInt(200) == 0) {
                    machine.abandonSnapshot();
                    snapshot = null;
                } else if (snapshot.advance(random.nextInt(maxSlice))) {
                    snapshot = null;
                }
            }
            if (snapshot != null) {
                snapshot.finish();
            }
        }
    }
}
