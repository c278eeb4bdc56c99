package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.protocol.LittleEndian.putByte;
import static io.unidatum.exchange.protocol.LittleEndian.putLong;
import static io.unidatum.exchange.protocol.LittleEndian.putShort;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.requests.TestedTerms;
import io.unidatum.exchange.protocol.LittleEndian;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.ClusterTimeEncoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeEncoder;
import io.unidatum.exchange.sbe.order.OrderTestedEncoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes the responses to commands outside groups. The outcomes of a batch are concatenated. */
public final class ResponseWriter {
    private static final int OUTCOME_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + CommandOutcomeEncoder.BLOCK_LENGTH;
    private static final int CAPACITY = Math.max(GroupResponse.MAX_LENGTH, BalancesPageWriter.MAX_LENGTH);
    private static final long OUTCOME_HEADER = LittleEndian.header(
            CommandOutcomeEncoder.BLOCK_LENGTH,
            CommandOutcomeEncoder.TEMPLATE_ID,
            CommandOutcomeEncoder.SCHEMA_ID,
            CommandOutcomeEncoder.SCHEMA_VERSION);
    private static final int NOT_REPLAYED = BooleanType.FALSE.value();
    private static final int REPLAYED = BooleanType.TRUE.value();

    private final byte[] bytes = new byte[CAPACITY];
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ClusterTimeEncoder timeEncoder = new ClusterTimeEncoder();
    private final OrderTestedEncoder testedEncoder = new OrderTestedEncoder();

    private int length;

    public MutableDirectBuffer buffer() {
        return buffer;
    }

    /** Discards the response to the previous command. */
    public void clear() {
        length = 0;
    }

    /** Appends an outcome and returns the total length of the response so far. */
    public int writeOutcome(final Command command, final Outcome outcome) {
        if (length > CAPACITY - OUTCOME_LENGTH) {
            throw new IllegalStateException("no room for another response");
        }
        encode(command, outcome, bytes, length);
        length += OUTCOME_LENGTH;
        return length;
    }

    public int writeTime(final Command command, final long lastSequence) {
        timeEncoder
                .wrapAndApplyHeader(buffer, 0, header)
                .requestIdHigh(command.requestIdHigh())
                .requestIdLow(command.requestIdLow())
                .time(command.now())
                .lastSequence(lastSequence);
        return MessageHeaderEncoder.ENCODED_LENGTH + ClusterTimeEncoder.BLOCK_LENGTH;
    }

    public int writeTested(final Command command, final TestedTerms terms, final long lastSequence) {
        testedEncoder
                .wrapAndApplyHeader(buffer, 0, header)
                .requestIdHigh(command.requestIdHigh())
                .requestIdLow(command.requestIdLow())
                .lastSequence(lastSequence)
                .price(terms.price())
                .quantity(terms.quantity())
                .stopPrice(terms.stopPrice())
                .hold(terms.hold())
                .exitHold(terms.exitHold());
        return MessageHeaderEncoder.ENCODED_LENGTH + OrderTestedEncoder.BLOCK_LENGTH;
    }

    private static void encode(final Command command, final Outcome outcome, final byte[] to, final int offset) {
        final int at = offset + MessageHeaderEncoder.ENCODED_LENGTH;
        putLong(to, offset, OUTCOME_HEADER);
        putLong(to, at + CommandOutcomeEncoder.requestIdHighEncodingOffset(), command.requestIdHigh());
        putLong(to, at + CommandOutcomeEncoder.requestIdLowEncodingOffset(), command.requestIdLow());
        putLong(to, at + CommandOutcomeEncoder.accountEncodingOffset(), command.account());
        putShort(to, at + CommandOutcomeEncoder.commandTemplateIdEncodingOffset(), command.templateId());
        putShort(to, at + CommandOutcomeEncoder.rejectReasonEncodingOffset(), outcome.rejectReason());
        putByte(to, at + CommandOutcomeEncoder.orderStatusEncodingOffset(), outcome.orderStatus());
        putByte(to, at + CommandOutcomeEncoder.cancelReasonEncodingOffset(), outcome.cancelReason());
        putByte(
                to,
                at + CommandOutcomeEncoder.replayedEncodingOffset(),
                outcome.isReplayed() ? REPLAYED : NOT_REPLAYED);
        putLong(to, at + CommandOutcomeEncoder.orderIdEncodingOffset(), outcome.orderId());
        putLong(to, at + CommandOutcomeEncoder.filledQuantityEncodingOffset(), outcome.filledQuantity());
        putLong(to, at + CommandOutcomeEncoder.leavesQuantityEncodingOffset(), outcome.leavesQuantity());
        putLong(to, at + CommandOutcomeEncoder.filledNotionalEncodingOffset(), outcome.filledNotional());
        putLong(to, at + CommandOutcomeEncoder.feeEncodingOffset(), outcome.fee());
        putLong(to, at + CommandOutcomeEncoder.firstSequenceEncodingOffset(), outcome.firstSequence());
        putLong(to, at + CommandOutcomeEncoder.lastSequenceEncodingOffset(), outcome.lastSequence());
        putLong(to, at + CommandOutcomeEncoder.timeEncodingOffset(), outcome.time());
    }
}
