package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.fixture.EngineFixture.BTC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks that no deposit is credited twice, even though the cluster discards old deposit ids. */
class DepositWindowTest {
    private static final int WINDOW = 10;

    private final EngineFixture exchange = new MarketFixture(EncodingVersions.LASTING_STOPS).exchange;

    @Test
    void shouldCreditEachOfManyDepositsOnceWithinASmallWindow() {
        switchOn(exchange);
        final Map<Long, Long> checkedById = new TreeMap<>();
        for (long id = 100; id < 2_300; id++) {
            checkedById.put(id, exchange.machine.lastSequence());
            accept(deposit(exchange, id, checkedById.get(id)));
        }
        assertThat(exchange.machine.usage(Resource.DEPOSIT_IDS)).isEqualTo(WINDOW);

        // Resend each deposit, simulating an adapter whose database was restored to the point just before that deposit.
        final EngineFixture restarted = restart();
        checkedById.forEach((id, checked) -> {
            final RejectReason expected =
                    id < 2_300 - WINDOW ? RejectReason.DEPOSIT_NOT_CHECKED : RejectReason.DUPLICATE_DEPOSIT;
            assertThat(deposit(exchange, id, checked).reason()).isEqualTo(expected);
            assertThat(deposit(restarted, id, checked).reason()).isEqualTo(expected);
        });
        for (final long unchecked : new long[] {0, -1, exchange.machine.lastSequence() + 1}) {
            assertThat(deposit(exchange, 100, unchecked).reason()).isEqualTo(RejectReason.DEPOSIT_NOT_CHECKED);
        }
    }

    @Test
    void shouldKeepCreditingAndKeepTheIdsWhileTheLedgerIsBehind() {
        switchOn(exchange);
        final long ledgerSequence = exchange.machine.lastSequence();
        for (long id = 100; id < 130; id++) {
            accept(deposit(exchange, id, ledgerSequence));
        }
        assertThat(deposit(exchange, 100, ledgerSequence).reason()).isEqualTo(RejectReason.DUPLICATE_DEPOSIT);
        accept(deposit(exchange, 130, exchange.machine.lastSequence()));
        assertThat(exchange.machine.usage(Resource.DEPOSIT_IDS)).isEqualTo(WINDOW);
    }

    @Test
    void shouldForgetTheSameIdsOnANodeThatStartedFromAnOlderSnapshot() {
        for (long id = 130; id > 100; id--) {
            accept(deposit(exchange, id, 0));
        }
        final EngineFixture restarted = restart();
        for (final EngineFixture node : List.of(exchange, restarted)) {
            switchOn(node);
            accept(deposit(node, 200, node.machine.lastSequence()));
            assertThat(node.machine.usage(Resource.DEPOSIT_IDS)).isEqualTo(WINDOW);
        }
        assertThat(restarted.machine.stateHash()).isEqualTo(exchange.machine.stateHash());
    }

    private EngineFixture restart() {
        final EngineFixture restarted = new EngineFixture();
        EngineFixture.restore(restarted.machine, exchange.snapshot());
        restarted.journal.startAt(restarted.machine);
        restarted.now = exchange.now;
        restarted.commands.requestId = exchange.commands.requestId;
        return restarted;
    }

    private static void switchOn(final EngineFixture node) {
        accept(node.operate(c -> c.setEncodingVersion(EncodingVersions.MIN_SERVED)));
        accept(node.operate(c -> c.setCapacity(Capacity.NONE.with(Resource.DEPOSIT_IDS, WINDOW))));
    }

    private static Response deposit(final EngineFixture node, final long id, final long checkedSequence) {
        return node.adapt(MAKER, c -> c.deposit(BTC, 1, id, checkedSequence));
    }
}
