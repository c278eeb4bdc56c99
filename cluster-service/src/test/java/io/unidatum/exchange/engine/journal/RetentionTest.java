package io.unidatum.exchange.engine.journal;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.Business;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.OcoMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.TraderCommands.Level;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetConsumerEncoder;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests journal retention, and the behaviour when nodes are short of disk space. */
class RetentionTest {
    private static final long ALICE = 1001;
    private final EngineFixture exchange = EngineFixture.opened();

    @BeforeEach
    void register() {
        exchange.fund(ALICE, "1000", "100000");
        accept(exchange.operate(c -> c.setPrincipal(EngineFixture.NODE, Role.NODE, true)));
        accept(exchange.operate(c -> c.setRetention(0, 2)));
        accept(exchange.operate(c -> c.setConsumer("ledger", true, "books")));
    }

    @Test
    void shouldMoveTheFloorToTheSmallestAcknowledgedPoint() {
        accept(exchange.operate(c -> c.setConsumer("archive", true, "")));
        acknowledge("ledger", 5, 320);
        assertFloor(0, 0);
        acknowledge("archive", 3, 200);
        assertFloor(3, 200);
        acknowledge("archive", 9, 600);
        assertFloor(5, 320);
    }

    @Test
    void shouldNotMoveTheFloorWithoutAConsumer() {
        acknowledge("ledger", 5, 320);
        accept(exchange.operate(c -> c.setConsumer("ledger", false, "gone")));
        assertFloor(5, 320);
        assertThat(adapt(c -> c.acknowledge("ledger", 6, 400)).reason()).isEqualTo(RejectReason.UNKNOWN_CONSUMER);
    }

    @Test
    void shouldLetAnOperatorAcknowledgeOnceTheVersionIsEnabled() {
        rejected(RejectReason.NOT_AUTHORISED, c -> c.acknowledge("ledger", 5, 320));

        accept(exchange.operate(c -> c.setEncodingVersion(EncodingVersions.SAFEGUARDS)));
        accept(exchange.operate(c -> c.acknowledge("ledger", 5, 320)));
        assertFloor(5, 320);
    }

    @Test
    void shouldNeverLowerTheFloor() {
        acknowledge("ledger", 9, 600);
        assertThat(adapt(c -> c.acknowledge("ledger", 8, 600)).reason()).isEqualTo(RejectReason.INVALID_POSITION);
        assertThat(adapt(c -> c.acknowledge("ledger", 9, 599)).reason()).isEqualTo(RejectReason.INVALID_POSITION);
        accept(exchange.operate(c -> c.setConsumer("late", true, "")));
        assertFloor(9, 600);
        acknowledge("ledger", 12, 900);
        assertFloor(9, 600);
    }

    @Test
    void shouldLetAConsumerGoBackAsFarAsTheFloor() {
        accept(exchange.operate(c -> c.setConsumer("late", true, "")));
        acknowledge("ledger", 9, 600);
        acknowledge("ledger", 4, 300);
        acknowledge("late", 9, 600);
        assertFloor(4, 300);
    }

    @Test
    void shouldForgetAConsumerThatHeldTheFloorBack() {
        accept(exchange.operate(c -> c.setConsumer("dead", true, "")));
        acknowledge("ledger", 9, 600);
        assertFloor(0, 0);
        accept(exchange.operate(c -> c.setConsumer("dead", false, "never came back")));
        assertFloor(9, 600);
    }

    @Test
    void shouldRejectAnAcknowledgementBeyondTheJournal() {
        final long sequence = exchange.machine.lastSequence();
        final long position = exchange.machine.journalPosition();
        assertThat(adapt(c -> c.acknowledge("ledger", sequence + 1, position)).reason())
                .isEqualTo(RejectReason.INVALID_POSITION);
        assertThat(adapt(c -> c.acknowledge("ledger", sequence, position + 32)).reason())
                .isEqualTo(RejectReason.INVALID_POSITION);
        acknowledge("ledger", sequence, position);
        assertFloor(sequence, position);
    }

    @Test
    void shouldWriteNoEventForARepeatedReport() {
        acknowledge("ledger", 5, 320);
        final Business before = Business.of(exchange.machine);
        accept(adapt(c -> c.acknowledge("ledger", 5, 320)));
        accept(exchange.send(EngineFixture.NODE, 0, c -> c.reportSpace(1, false)));
        assertThat(Business.of(exchange.machine)).isEqualTo(before);
    }

    @Test
    void shouldKeepTheJournalForTheMargin() {
        accept(exchange.operate(c -> c.setRetention(128 * EngineFixture.SECOND, 2)));
        final long first = exchange.machine.lastSequence();
        final long position = exchange.machine.journalPosition();
        acknowledge("ledger", first, position);
        exchange.now += 127 * EngineFixture.SECOND;
        acknowledge("ledger", exchange.machine.lastSequence(), exchange.machine.journalPosition());
        assertFloor(0, 0);
        exchange.now += 2 * EngineFixture.SECOND;
        acknowledge("ledger", exchange.machine.lastSequence(), exchange.machine.journalPosition());
        assertFloor(first, position);
    }

    @ParameterizedTest
    @CsvSource({"0, 60", "3600, 3600"})
    void shouldCountWhatAConsumerHoldsBeyondTheMarginOrAMinute(final long marginS, final long patienceS) {
        accept(exchange.operate(c -> c.setRetention(marginS * EngineFixture.SECOND, 2)));
        accept(exchange.operate(c -> c.setConsumer("firm", true, "")));
        acknowledge("firm", 3, 200);
        final long sequence = exchange.machine.lastSequence();
        final long position = exchange.machine.journalPosition();
        final JournalRetention retention = exchange.machine.retention();
        final long due = retention.checkpoints().time(0) + patienceS * EngineFixture.SECOND;
        acknowledge("ledger", sequence, position);

        assertThat(retention.heldBytes(due - 1)).isZero();
        assertThat(retention.heldBytes(due))
                .isPositive()
                .isEqualTo(retention.checkpoints().position(0) - 200);
        acknowledge("firm", sequence, position);
        assertThat(retention.heldBytes(due)).isZero();
    }

    @Test
    void shouldKeepAtMost256Checkpoints() {
        accept(exchange.operate(c -> c.setRetention(EngineFixture.SECOND, 2)));
        accept(exchange.operate(c -> c.setConsumer("stuck", true, "")));
        for (int i = 0; i < 300; i++) {
            exchange.now += 3 * EngineFixture.SECOND;
            acknowledge("ledger", exchange.machine.lastSequence(), exchange.machine.journalPosition());
        }
        assertThat(exchange.machine.retention().checkpoints().size()).isEqualTo(256);
        assertRestored();
        Invariants.check(exchange.machine.state(), "full");
    }

    @Test
    void shouldValidateItsCommands() {
        rejected(RejectReason.INVALID_NAME, c -> c.setConsumer("", true, ""));
        rejected(RejectReason.INVALID_NAME, c -> c.setConsumer("Ledger", true, ""));
        rejected(RejectReason.INVALID_NAME, c -> c.setConsumer("a", true, "\t"));
        rejected(RejectReason.ALREADY_EXISTS, c -> c.setConsumer("ledger", true, ""));
        rejected(RejectReason.UNKNOWN_CONSUMER, c -> c.setConsumer("other", false, ""));
        rejected(RejectReason.UNKNOWN_ENUM_VALUE, c -> {
            final byte[] message = c.setConsumer("a", true, "");
            message[8 + SetConsumerEncoder.enabledEncodingOffset()] = 7;
            return message;
        });
        rejected(RejectReason.INVALID_DURATION, c -> c.setRetention(-1, 1));
        rejected(RejectReason.INVALID_DURATION, c -> c.setRetention(367L * 86_400 * EngineFixture.SECOND, 1));
        rejected(RejectReason.INVALID_LIMIT, c -> c.setRetention(0, 0));
        rejected(RejectReason.INVALID_LIMIT, c -> c.setRetention(0, 17));
        assertThat(exchange.send(EngineFixture.NODE, 0, c -> c.reportSpace(16, true))
                        .reason())
                .isEqualTo(RejectReason.INVALID_LIMIT);
        for (int i = 1; i < 16; i++) {
            final String name = "consumer-" + i;
            accept(exchange.operate(c -> c.setConsumer(name, true, "")));
        }
        rejected(RejectReason.TOO_MANY_CONSUMERS, c -> c.setConsumer("seventeenth", true, ""));
        assertRestored();
    }

    @Test
    void shouldTakeTheCancelOfAWithdrawalWhileOrderEntryIsSuspended() {
        accept(exchange.operate(c -> c.setEncodingVersion(EncodingVersions.SAFEGUARDS)));
        accept(exchange.operate(c -> c.setWithdrawalRules(EngineFixture.DEC, 0, 0, 0, true, "")));
        accept(exchange.trade(ALICE, c -> c.requestWithdrawal(EngineFixture.DEC, d("3"), 0, "DECab")));
        report(0, true);
        report(2, true);

        suspended(exchange.trade(ALICE, c -> c.requestWithdrawal(EngineFixture.DEC, d("3"), 0, "DECab")));
        accept(exchange.trade(ALICE, c -> c.cancelWithdrawal(1)));
    }

    @Test
    void shouldSuspendOrderEntryWhileEnoughNodesAreScarce() {
        accept(exchange.limit(ALICE, Side.SELL, "5", "100"));
        final long order = 1;
        report(0, true);
        accept(exchange.limit(ALICE, Side.SELL, "1", "101"));
        report(2, true);

        suspended(exchange.limit(ALICE, Side.SELL, "1", "101"));
        suspended(exchange.limit(ALICE, Side.SELL, "1", "101.001"));
        suspended(exchange.trade(ALICE, OcoMessage.of(Side.SELL, "1", "105", "95")));
        suspended(exchange.trade(
                ALICE,
                c -> c.massQuote(DEC_USD, 0, SelfTradePrevention.CANCEL_NEWEST, new Level(Side.BUY, d("90"), d("2")))));
        suspended(exchange.trade(ALICE, c -> c.requestWithdrawal(EngineFixture.DEC, d("3"), d("1"), "DECab")));
        suspended(exchange.amend(ALICE, order, "100", "6"));
        suspended(exchange.amend(ALICE, order, "99", "0"));
        assertThat(exchange.limit(1009, Side.SELL, "1", "101").reason()).isEqualTo(RejectReason.UNKNOWN_ACCOUNT);

        accept(exchange.amend(ALICE, order, "0", "4"));
        accept(exchange.trade(ALICE, c -> c.massQuote(DEC_USD, 0, SelfTradePrevention.CANCEL_NEWEST)));
        exchange.deposit(ALICE, EngineFixture.DEC, "1");
        accept(exchange.cancel(ALICE, order));
        accept(exchange.trade(ALICE, c -> c.massCancel(0, Side.NULL_VAL)));
        assertRestored();

        report(0, false);
        accept(exchange.limit(ALICE, Side.SELL, "1", "101"));
    }

    @Test
    void shouldSuspendAtTheConfiguredNumberOfScarceNodes() {
        report(0, true);
        accept(exchange.operate(c -> c.setRetention(0, 1)));
        suspended(exchange.limit(ALICE, Side.SELL, "1", "101"));
        accept(exchange.operate(c -> c.setRetention(0, 2)));
        accept(exchange.limit(ALICE, Side.SELL, "1", "101"));
    }

    private void assertRestored() {
        final EngineFixture restored = new EngineFixture();
        EngineFixture.restore(restored.machine, exchange.snapshot());
        assertThat(restored.machine.stateHash()).isEqualTo(exchange.machine.stateHash());
        assertThat(restored.machine.retention().isOrderEntrySuspended())
                .isEqualTo(exchange.machine.retention().isOrderEntrySuspended());
    }

    private void report(final int memberId, final boolean scarce) {
        accept(exchange.send(EngineFixture.NODE, 0, c -> c.reportSpace(memberId, scarce)));
    }

    private void acknowledge(final String consumer, final long sequence, final long position) {
        accept(adapt(c -> c.acknowledge(consumer, sequence, position)));
    }

    private Response adapt(final Function<Commands, byte[]> command) {
        return exchange.send(EngineFixture.ADAPTER, 0, command);
    }

    private void assertFloor(final long sequence, final long position) {
        assertThat(exchange.machine.retention().floorSequence()).isEqualTo(sequence);
        assertThat(exchange.machine.retention().floorPosition()).isEqualTo(position);
    }

    private static void suspended(final Response response) {
        assertThat(response.reason()).isEqualTo(RejectReason.ORDER_ENTRY_SUSPENDED);
    }

    private void rejected(final RejectReason reason, final Function<Commands, byte[]> command) {
        final Business before = Business.of(exchange.machine);
        assertThat(exchange.operate(command).reason()).isEqualTo(reason);
        assertThat(Business.of(exchange.machine)).isEqualTo(before);
    }
}
