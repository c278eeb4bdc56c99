package io.unidatum.exchange.engine.pinned;

import static io.unidatum.exchange.engine.pinned.LogFeatures.outcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.FirmMassCancelDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.ReplaceOrderDecoder;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that this build makes of each release's logs exactly what the release made of them. {@link PinnedLogRecorder}
 * records the logs of a new release.
 */
class PinnedLogTest {
    /** The commit fc57d9f, which is older than any release, wrote encoding version 2. */
    static List<String> releases() {
        return List.of("fc57d9f", "0.1.0", "0.2.0", "0.2.1", "0.3.0", "0.4.0", "0.5.0", "0.6.0");
    }

    /** The scenarios are the inputs of 0.6.0's unit tests of older versions. They reach rules that random logs miss. */
    static Stream<String> files() {
        return Stream.concat(releases().stream(), Stream.of("0.6.0-scenarios"));
    }

    static List<Arguments> features() {
        final String replace = outcome(ReplaceOrderDecoder.TEMPLATE_ID, RejectReason.NONE);
        final String firmCancel = outcome(FirmMassCancelDecoder.TEMPLATE_ID, RejectReason.NONE);
        final String cutOff = outcome(CancelOrderDecoder.TEMPLATE_ID, RejectReason.EXPIRED_COMMAND);
        return List.of(
                arguments("0.1.0", 3, List.of("AuctionUncrossed", "WithdrawalEnded", "JournalAcknowledged")),
                arguments("0.2.0", 4, List.of("ConnectionChanged", "OrderCancelled DISCONNECT")),
                arguments("0.2.0", 5, List.of("OrderTriggered", "WithdrawalRequested")),
                arguments("0.2.1", 6, List.of("OrderTriggered")),
                arguments("0.2.1", 7, List.of("OrderCancelled OTO", "SpendingChanged")),
                arguments("0.2.1", 8, List.of("SubAccountChanged", "FeeTierEarned", "OrderCancelled MAKER_PROTECTION")),
                arguments("0.3.0", 9, List.of(replace, firmCancel)),
                arguments("0.3.0", 10, List.of("CapacityChanged", "StateHashRecorded")),
                arguments("0.4.0", 11, List.of("group")),
                arguments("0.5.0", 12, List.of("AssetChanged", "OrderCancelled DELISTED", "InstrumentTermsChanged")),
                arguments("0.6.0", 13, List.of(cutOff, "OrderCancelled MARKET_CHANGED")));
    }

    @ParameterizedTest
    @MethodSource("files")
    @Slow
    void shouldWriteTheJournalAndTheSnapshotThatTheReleaseWrote(final String release) {
        logsOf(release).forEach(PinnedLogTest::replayFromStart);
    }

    @ParameterizedTest
    @MethodSource("files")
    void shouldContinueFromTheSnapshotOfTheRelease(final String release) {
        logsOf(release).forEach(PinnedLogTest::replayFromSnapshot);
    }

    @ParameterizedTest
    @MethodSource("features")
    @Slow
    void shouldHoldTheFeaturesOfItsEncodingVersion(final String release, final int version, final List<String> names) {
        assertThat(LogFeatures.of(logsOf(release), version)).contains("Trade").containsAll(names);
    }

    @ParameterizedTest
    @MethodSource("releases")
    @Slow
    void shouldKeepHaltsAcrossTheSwitchToAServedVersionAndASnapshot(final String release) {
        for (final PinnedLog log : logsOf(release)) {
            final ExchangeStateMachine machine = replayFromSnapshot(log);
            final Commands commands = new Commands();
            commands.requestIdHigh = Long.MAX_VALUE;
            commands.validUntil = machine.time() + EngineFixture.SECOND;
            operate(machine, commands.setInstrumentStatus(EngineFixture.BTC_USD, InstrumentStatus.HALTED, "upgrade"));
            final List<InstrumentStatus> statuses = statusesOf(machine);
            assertThat(statuses).contains(InstrumentStatus.HALTED);

            commands.requestId++;
            EngineFixture.accept(operate(machine, commands.setEncodingVersion(EncodingVersions.MIN_SERVED)));
            final ExchangeStateMachine reloaded = load(EngineFixture.snapshotOf(machine));

            assertThat(reloaded.encodingVersion()).isEqualTo(EncodingVersions.MIN_SERVED);
            assertThat(Hashes.of(reloaded)).isEqualTo(Hashes.of(machine));
            assertThat(statusesOf(reloaded)).isEqualTo(statuses);
        }
    }

    @Test
    @Slow
    void shouldReplayWhatTheRecorderWrites(@TempDir final Path folder) throws IOException {
        final Path file = folder.resolve("next.gz");
        PinnedLog.writeAll(List.of(PinnedLogRecorder.record(1, EncodingVersions.MIN_SERVED, 200)), file);

        try (InputStream in = Files.newInputStream(file)) {
            assertThat(PinnedLog.readAll(in)).singleElement().satisfies(log -> {
                replayFromStart(log);
                assertThat(replayFromSnapshot(log).encodingVersion()).isEqualTo(EncodingVersions.LAST);
            });
        }
    }

    private static List<PinnedLog> logsOf(final String release) {
        return PinnedLog.readAll(PinnedLogTest.class.getResourceAsStream("/pinned/" + release + ".gz"));
    }

    private static void replayFromStart(final PinnedLog log) {
        final ExchangeStateMachine machine = newMachine();
        replay(log, 0, log.snapshotAfter(), machine);
        assertThat(EngineFixture.snapshotOf(machine))
                .usingElementComparator(Arrays::compare)
                .isEqualTo(log.snapshot());
        replay(log, log.snapshotAfter(), log.entries().size(), machine);
    }

    private static ExchangeStateMachine replayFromSnapshot(final PinnedLog log) {
        final ExchangeStateMachine machine = load(log.snapshot());
        assertThat(log.hashes()).containsKey(log.entries().size());
        replay(log, log.snapshotAfter(), log.entries().size(), machine);
        return machine;
    }

    private static void replay(final PinnedLog log, final int from, final int to, final ExchangeStateMachine machine) {
        for (int done = from + 1; done <= to; done++) {
            log.entries().get(done - 1).applyTo(machine);
            if (log.hashes().containsKey(done)) {
                assertThat(Hashes.of(machine))
                        .as(
                                "after entry %d of %d, at version %d",
                                done, log.entries().size(), machine.encodingVersion())
                        .isEqualTo(log.hashes().get(done));
            }
        }
    }

    private static ExchangeStateMachine load(final List<byte[]> snapshot) {
        final ExchangeStateMachine machine = newMachine();
        EngineFixture.restore(machine, snapshot);
        assertThat(machine.isSnapshotComplete()).isTrue();
        Invariants.check(machine.state(), "loaded");
        return machine;
    }

    private static ExchangeStateMachine newMachine() {
        return new ExchangeStateMachine((b, o, l, s, n, h, p) -> {});
    }

    private static Response operate(final ExchangeStateMachine machine, final byte[] message) {
        final List<PrincipalKey> operators = new ArrayList<>();
        machine.forEachOperator(operators::add);
        new LogEntry(LogEntry.Kind.COMMAND, machine.time(), 0, operators.get(0), message).applyTo(machine);
        return Response.decode(machine.response());
    }

    private static List<InstrumentStatus> statusesOf(final ExchangeStateMachine machine) {
        final List<InstrumentStatus> statuses = new ArrayList<>();
        machine.state().instruments.sorted().forEach(instrument -> statuses.add(instrument.status()));
        return statuses;
    }
}
