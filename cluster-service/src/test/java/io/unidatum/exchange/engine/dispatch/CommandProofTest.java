package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.fixture.EngineFixture.ADAPTER;
import static io.unidatum.exchange.engine.fixture.EngineFixture.GATEWAY;
import static io.unidatum.exchange.engine.fixture.EngineFixture.OPERATOR;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.fixture.Business;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.SampleCommands;
import io.unidatum.exchange.protocol.ChainHash;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** From encoding version 4, commands that credit funds or change rules require their sender's proof. */
class CommandProofTest {
    private static final Set<SampleCommands> FROM_GATEWAYS = EnumSet.of(
            SampleCommands.NEW_LIMIT,
            SampleCommands.NEW_MARKET,
            SampleCommands.NEW_ICEBERG,
            SampleCommands.NEW_REDUCE_ONLY,
            SampleCommands.NEW_STOP_LIMIT,
            SampleCommands.NEW_TAKE_PROFIT,
            SampleCommands.NEW_TRAILING_STOP,
            SampleCommands.NEW_TRAILING_STOP_BY_RATE,
            SampleCommands.NEW_BY_AMOUNT,
            SampleCommands.NEW_OCO,
            SampleCommands.AMEND_STOP,
            SampleCommands.CANCEL,
            SampleCommands.AMEND,
            SampleCommands.MASS_QUOTE,
            SampleCommands.MASS_CANCEL,
            SampleCommands.KILL_SWITCH,
            SampleCommands.BATCH,
            SampleCommands.SET_CONNECTION,
            SampleCommands.SET_DEAD_MAN_TIMER);

    private final EngineFixture exchange = exchange();

    /** Replaces signature verification: in this test, a proof is a hash of the message and the sender's key. */
    private static boolean isGenuine(
            final Bytes32 sender, final DirectBuffer buffer, final int offset, final int length) {
        final byte[] message = new byte[length];
        buffer.getBytes(offset, message);
        final byte[] proof = new byte[CommandProof.LENGTH];
        buffer.getBytes(offset + length, proof);
        return Arrays.equals(proof, proof(sender, message));
    }

    private static EngineFixture exchange() {
        final EngineFixture exchange = new EngineFixture(CommandProofTest::isGenuine);
        exchange.open();
        accept(exchange.operate(c -> c.setEncodingVersion(3)));
        SampleCommands.prepare(exchange);
        return exchange;
    }

    @ParameterizedTest
    @EnumSource(SampleCommands.class)
    void shouldTakeNoProofBeforeVersion4(final SampleCommands sample) {
        final Business before = Business.of(exchange.machine);
        assertThat(exchange.send(sample.key, sample.account, proven(sample.key, sample.command))
                        .reason())
                .isEqualTo(RejectReason.MALFORMED);
        assertThat(Business.of(exchange.machine)).isEqualTo(before);
        assertThat(exchange.send(sample.key, sample.account, sample.command).reason())
                .isEqualTo(expected(sample));
    }

    @ParameterizedTest
    @EnumSource(
            value = SampleCommands.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"SET_ENCODING_VERSION"})
    void shouldAskForAProofFromVersion4On(final SampleCommands sample) {
        accept(exchange.operate(c -> c.setEncodingVersion(4)));
        final Business before = Business.of(exchange.machine);
        if (FROM_GATEWAYS.contains(sample)) {
            assertThat(exchange.send(sample.key, sample.account, proven(sample.key, sample.command))
                            .reason())
                    .isEqualTo(RejectReason.MALFORMED);
            accept(exchange.send(sample.key, sample.account, sample.command));
            return;
        }
        assertThat(exchange.send(sample.key, sample.account, sample.command).reason())
                .isEqualTo(RejectReason.NOT_PROVEN);
        assertThat(exchange.send(sample.key, sample.account, proven(new PrincipalKey(1, 1, 1, 1), sample.command))
                        .reason())
                .isEqualTo(RejectReason.NOT_PROVEN);
        assertThat(Business.of(exchange.machine)).isEqualTo(before);
        assertThat(exchange.send(sample.key, sample.account, proven(sample.key, sample.command))
                        .reason())
                .isEqualTo(expected(sample));
    }

    @Test
    void shouldRefuseAProvenCommandThatWasChanged() {
        accept(exchange.operate(c -> c.setEncodingVersion(4)));
        final Function<Commands, byte[]> deposit = proven(ADAPTER, c -> c.deposit(EngineFixture.DEC, d("5"), 99));
        final int length = deposit.apply(new Commands()).length;
        for (int i = 0; i < length; i++) {
            final int at = i;
            final Response response = exchange.adapt(1001, c -> {
                final byte[] message = deposit.apply(c);
                message[at] ^= 1;
                return message;
            });
            assertThat(response.isAccepted()).as("byte %s", i).isFalse();
        }
        accept(exchange.adapt(1001, deposit));
    }

    @Test
    void shouldGiveACopyNoSecondEffect() {
        accept(exchange.operate(c -> c.setEncodingVersion(4)));
        final Function<Commands, byte[]> adjustment = proven(OPERATOR, c -> c.adjust(EngineFixture.DEC, d("5"), "why"));
        accept(exchange.operate(1001, adjustment));
        final byte[] copy = exchange.log.get(exchange.log.size() - 1).message();
        final Business after = Business.of(exchange.machine);

        assertThat(exchange.send(OPERATOR, copy).replayed()).isTrue();
        exchange.pass(5 * SECOND);
        assertThat(exchange.send(OPERATOR, copy).reason()).isEqualTo(RejectReason.EXPIRED_COMMAND);
        assertThat(exchange.send(GATEWAY, copy).reason()).isEqualTo(RejectReason.NOT_AUTHORISED);
        assertThat(Business.of(exchange.machine)).isEqualTo(after);
    }

    /** A command that stays valid for longer than its request id is remembered could be replayed. */
    @Test
    void shouldRefuseAProvenCommandThatIsValidForTooLong() {
        accept(exchange.operate(c -> c.setEncodingVersion(4)));
        final Response response = exchange.operate(1001, proven(OPERATOR, c -> {
            c.validUntil = exchange.now + 31 * SECOND;
            return c.adjust(EngineFixture.DEC, d("5"), "why");
        }));
        assertThat(response.reason()).isEqualTo(RejectReason.VALID_UNTIL_TOO_FAR);
    }

    @Test
    void shouldAskForAProofToCancelEverybodysOrders() {
        accept(exchange.operate(c -> c.setEncodingVersion(4)));
        final Function<Commands, byte[]> everything = c -> c.massCancel(0, Side.NULL_VAL);
        assertThat(exchange.operate(0, everything).reason()).isEqualTo(RejectReason.NOT_PROVEN);
        assertThat(exchange.machine.openOrderCount()).isPositive();
        accept(exchange.operate(0, proven(OPERATOR, everything)));
        accept(exchange.operate(1001, c -> c.massCancel(0, Side.SELL)));
    }

    /** A request is executed before proofs become mandatory, its response is lost, and it is retried with a proof. */
    @Test
    void shouldRecogniseARequestThatWasExecutedWithoutAProof() {
        accept(exchange.operate(c -> c.setEncodingVersion(4)));
        final byte[] switching = exchange.log.get(exchange.log.size() - 1).message();
        assertThat(exchange.send(OPERATOR, switching).reason()).isEqualTo(RejectReason.NOT_PROVEN);
        assertThat(exchange.send(OPERATOR, withProof(OPERATOR, switching)).replayed())
                .isTrue();
    }

    private static RejectReason expected(final SampleCommands sample) {
        return sample == SampleCommands.GENESIS ? RejectReason.ALREADY_INITIALISED : RejectReason.NONE;
    }

    private static Function<Commands, byte[]> proven(
            final PrincipalKey sender, final Function<Commands, byte[]> command) {
        return c -> withProof(sender, command.apply(c));
    }

    private static byte[] withProof(final PrincipalKey sender, final byte[] message) {
        final UnsafeBuffer buffer = new UnsafeBuffer(Arrays.copyOf(message, message.length + CommandProof.LENGTH));
        buffer.putBytes(message.length, proof(sender, message));
        return buffer.byteArray();
    }

    private static byte[] proof(final Bytes32 sender, final byte[] message) {
        final long hash = ChainHash.extend(sender.w0(), new UnsafeBuffer(message), 0, message.length);
        final UnsafeBuffer proof = new UnsafeBuffer(new byte[CommandProof.LENGTH]);
        proof.putLong(0, hash);
        proof.putLong(8, sender.w1());
        return proof.byteArray();
    }
}
