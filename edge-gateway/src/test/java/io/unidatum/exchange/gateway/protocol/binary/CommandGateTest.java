package io.unidatum.exchange.gateway.protocol.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.BatchEncoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderEncoder;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.RequestWithdrawalEncoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.testing.Slow;
import java.util.Random;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandGateTest {
    private static final int OFFSET = 6;
    private static final Set<Integer> ALLOWED = Set.of(5, 10, 11, 12, 13, 14, 15, 16, 17, 19, 21, 23, 27, 28);

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[OFFSET + CommandGate.MAX_MESSAGE_LENGTH + 600]);
    private final CommandGate gate = new CommandGate();

    @Test
    void shouldAdmitABatchAndStampTheSenderOnEachCommand() {
        final int length = batch(3, 3);
        assertThat(gate.inspect(buffer, OFFSET, length)).isEqualTo(RejectCode.NULL_VAL);
        assertThat(gate.commands()).isEqualTo(3);
        assertThat(gate.orders()).isZero();
        int position = CommandGate.firstInner(OFFSET);
        for (int i = 0; i < 3; i++) {
            CommandGate.stamp(buffer, position, 1001, 42, 7);
            final CancelOrderDecoder cancel =
                    new CancelOrderDecoder().wrapAndApplyHeader(buffer, position, new MessageHeaderDecoder());
            assertThat(cancel.header().account()).isEqualTo(1001);
            assertThat(cancel.header().actor()).isEqualTo(42);
            assertThat(cancel.header().connectionId()).isEqualTo(7);
            assertThat(cancel.header().requestIdLow()).isEqualTo(i + 1);
            assertThat(cancel.orderId()).isEqualTo(100 + i);
            position += CommandGate.innerLength(buffer, position);
        }
        assertThat(position).isEqualTo(OFFSET + length);
    }

    @Test
    void shouldRefuseABatchWhoseCountOrMessagesAreWrong() {
        assertThat(gate.inspect(buffer, OFFSET, batch(2, 3))).isEqualTo(RejectCode.MALFORMED_BATCH);
        assertThat(gate.inspect(buffer, OFFSET, batch(0, 0))).isEqualTo(RejectCode.MALFORMED_BATCH);
        assertThat(gate.inspect(buffer, OFFSET, batch(65, 65))).isEqualTo(RejectCode.MALFORMED_BATCH);
        assertThat(gate.inspect(buffer, OFFSET, batch(3, 3) - 1)).isEqualTo(RejectCode.MALFORMED_BATCH);
        assertThat(gate.inspect(buffer, OFFSET, batch(64, 64))).isEqualTo(RejectCode.NULL_VAL);
        for (final int hidden : new int[] {1, 5, 6, 14, 15, 17, 18, 19, 20, 33, 36, 37, 38, 39, 45, 100}) {
            final int length = batch(2, 2);
            buffer.putShort(CommandGate.firstInner(OFFSET) + 2, (short) hidden);
            assertThat(gate.inspect(buffer, OFFSET, length)).isEqualTo(RejectCode.MALFORMED_BATCH);
        }
    }

    @ParameterizedTest
    @ValueSource(
            ints = {0, 1, 2, 3, 4, 6, 18, 20, 22, 29, 30, 33, 34, 36, 37, 38, 39, 41, 45, 47, 48, 99, 100, 102, 65_535})
    void shouldRefuseCommandsThatTradersMustNotSend(final int templateId) {
        final RequestWithdrawalEncoder encoder =
                new RequestWithdrawalEncoder().wrapAndApplyHeader(buffer, OFFSET, new MessageHeaderEncoder());
        header(encoder.header(), 1);
        buffer.putShort(OFFSET + 2, (short) templateId);
        assertThat(gate.inspect(buffer, OFFSET, MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength()))
                .isEqualTo(RejectCode.COMMAND_NOT_ALLOWED);
    }

    @Test
    void shouldRequireARequestIdAndAnExpiry() {
        final int length = cancel(OFFSET, 0, 5);
        assertThat(gate.inspect(buffer, OFFSET, length)).isEqualTo(RejectCode.INVALID_REQUEST_ID);
        cancel(OFFSET, 1, 5);
        assertThat(gate.inspect(buffer, OFFSET, length)).isEqualTo(RejectCode.NULL_VAL);
        buffer.putLong(OFFSET + 8 + 40, 0);
        assertThat(gate.inspect(buffer, OFFSET, length)).isEqualTo(RejectCode.INVALID_VALID_UNTIL);
        assertThat(gate.inspect(buffer, OFFSET, length - 1)).isEqualTo(RejectCode.BAD_MESSAGE);
        assertThat(gate.inspect(buffer, OFFSET, length + 1)).isEqualTo(RejectCode.BAD_MESSAGE);
        assertThat(gate.inspect(buffer, OFFSET, 8)).isEqualTo(RejectCode.BAD_MESSAGE);
    }

    @Test
    void shouldRequireAMassQuotesLengthToMatchItsLevels() {
        final MassQuoteEncoder quote =
                new MassQuoteEncoder().wrapAndApplyHeader(buffer, OFFSET, new MessageHeaderEncoder());
        header(quote.header(), 1);
        final MassQuoteEncoder.QuotesEncoder levels = quote.instrumentId(1).quotesCount(2);
        levels.next().price(1).quantity(1).side(Side.BUY);
        levels.next().price(2).quantity(1).side(Side.SELL);
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + quote.encodedLength();
        assertThat(gate.inspect(buffer, OFFSET, length)).isEqualTo(RejectCode.NULL_VAL);
        assertThat(gate.orders()).isEqualTo(1);
        assertThat(gate.inspect(buffer, OFFSET, length - 1)).isEqualTo(RejectCode.BAD_MESSAGE);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 64})
    void shouldCountABatchedMassQuoteAsAnOrderUnlessItIsEmpty(final int levelCount) {
        final int position = OFFSET + batch(2, 1);
        final MassQuoteEncoder quote =
                new MassQuoteEncoder().wrapAndApplyHeader(buffer, position, new MessageHeaderEncoder());
        header(quote.header(), 2);
        final MassQuoteEncoder.QuotesEncoder levels = quote.instrumentId(1).quotesCount(levelCount);
        for (int i = 0; i < levelCount; i++) {
            levels.next().price(i + 1).quantity(1).side(Side.BUY);
        }
        final int length = quote.limit() - OFFSET;

        assertThat(gate.inspect(buffer, OFFSET, length)).isEqualTo(RejectCode.NULL_VAL);
        assertThat(gate.orders()).isEqualTo(Math.min(1, levelCount));
        assertThat(gate.reducesRisk()).isEqualTo(levelCount == 0);
        assertThat(CommandGate.innerLength(buffer, position)).isEqualTo(quote.limit() - position);
        assertThat(gate.inspect(buffer, OFFSET, length - 1)).isEqualTo(RejectCode.MALFORMED_BATCH);
    }

    @Test
    @Slow
    void shouldNeverThrowOnRandomBytesAndAdmitOnlyValidCommands() {
        int admitted = 0;
        for (int seed = 0; seed < 200_000; seed++) {
            final Random random = new Random(seed);
            int length = random.nextBoolean() ? batch(3, 3) : cancel(OFFSET, 1, 5);
            for (int i = random.nextInt(4); i > 0; i--) {
                buffer.putByte(OFFSET + random.nextInt(length), (byte) random.nextInt());
            }
            if (random.nextInt(3) == 0) {
                length = 8 + random.nextInt(length);
            }
            if (gate.inspect(buffer, OFFSET, length) == RejectCode.NULL_VAL) {
                admitted++;
                assertThat(ALLOWED).contains(CommandGate.templateId(buffer, OFFSET));
                assertThat(gate.commands()).isBetween(1, ClusterClient.MAX_BATCH_COMMANDS);
                assertThat(gate.orders()).isBetween(0, gate.commands());
            }
        }
        assertThat(admitted).isGreaterThan(10_000);
    }

    private int batch(final int said, final int present) {
        final BatchEncoder batch = new BatchEncoder().wrapAndApplyHeader(buffer, OFFSET, new MessageHeaderEncoder());
        header(batch.header(), 9);
        batch.count(said);
        int position = CommandGate.firstInner(OFFSET);
        for (int i = 0; i < present; i++) {
            position += cancel(position, i + 1, 100 + i);
        }
        return position - OFFSET;
    }

    private int cancel(final int offset, final long requestId, final long orderId) {
        final CancelOrderEncoder cancel =
                new CancelOrderEncoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderEncoder());
        header(cancel.header(), requestId);
        cancel.orderId(orderId).clientOrderId("");
        return MessageHeaderEncoder.ENCODED_LENGTH + cancel.encodedLength();
    }

    private static void header(final CommandHeaderEncoder header, final long requestId) {
        header.requestIdHigh(0)
                .requestIdLow(requestId)
                .account(5)
                .actor(6)
                .connectionId(7)
                .validUntil(8);
    }
}
