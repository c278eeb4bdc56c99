package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.RiskReduction;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.GroupSizeEncodingDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.FirmMassCancelDecoder;
import io.unidatum.exchange.sbe.order.KillSwitchDecoder;
import io.unidatum.exchange.sbe.order.MassCancelDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.NewOcoDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderListDecoder;
import io.unidatum.exchange.sbe.order.OpenSenderDecoder;
import io.unidatum.exchange.sbe.order.SetDeadManTimerDecoder;
import io.unidatum.exchange.sbe.order.SetFirmDeadManTimerDecoder;
import io.unidatum.exchange.sbe.order.SetMakerProtectionDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.nio.ByteOrder;
import org.agrona.MutableDirectBuffer;

/**
 * Checks that a message is a command that clients may send, and that it is well-formed: its length matches its header,
 * and a batch contains only complete commands of permitted types. Order fields are validated by the engine. Never
 * throws or allocates, whatever the input. Not thread safe.
 */
final class CommandGate {
    /** Minimum command length: the headers alone. */
    static final int MIN_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.ENCODED_LENGTH;

    /** Maximum message length: a full batch. */
    static final int MAX_MESSAGE_LENGTH =
            MessageHeaderDecoder.ENCODED_LENGTH + BatchDecoder.BLOCK_LENGTH + CommandRules.MAX_BATCH_LENGTH;

    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int FIRST_INNER = BLOCK + BatchDecoder.BLOCK_LENGTH;

    private int commands;
    private int orders;
    private boolean reducesRisk;
    private long validUntil;

    /**
     * Validates a message of the order entry schema.
     *
     * @param length the message length, at least that of the message header.
     * @return NULL_VAL if it is valid, BAD_MESSAGE if the stream is corrupt, or another code if only this command is
     *     rejected.
     */
    RejectCode inspect(final MutableDirectBuffer buffer, final int offset, final int length) {
        commands = 1;
        orders = 0;
        if (length < MIN_LENGTH) {
            return RejectCode.BAD_MESSAGE;
        }
        final int blockLength = blockLength(buffer, offset);
        if (blockLength < CommandHeaderDecoder.ENCODED_LENGTH || BLOCK + blockLength > length) {
            return RejectCode.BAD_MESSAGE;
        }
        final int templateId = templateId(buffer, offset);
        final RejectCode form =
                switch (templateId) {
                    case BatchDecoder.TEMPLATE_ID -> batch(buffer, offset, length, blockLength);
                    case MassQuoteDecoder.TEMPLATE_ID, NewOrderListDecoder.TEMPLATE_ID ->
                        withGroup(buffer, offset, length, blockLength);
                    case NewOrderDecoder.TEMPLATE_ID,
                            CancelOrderDecoder.TEMPLATE_ID,
                            AmendOrderDecoder.TEMPLATE_ID,
                            NewOcoDecoder.TEMPLATE_ID,
                            MassCancelDecoder.TEMPLATE_ID,
                            FirmMassCancelDecoder.TEMPLATE_ID,
                            SetFirmDeadManTimerDecoder.TEMPLATE_ID,
                            KillSwitchDecoder.TEMPLATE_ID,
                            SetMakerProtectionDecoder.TEMPLATE_ID,
                            OpenSenderDecoder.TEMPLATE_ID,
                            SetDeadManTimerDecoder.TEMPLATE_ID ->
                        BLOCK + blockLength == length && length <= CommandRules.MAX_FIXED_LENGTH
                                ? RejectCode.NULL_VAL
                                : RejectCode.BAD_MESSAGE;
                    default -> RejectCode.COMMAND_NOT_ALLOWED;
                };
        if (form != RejectCode.NULL_VAL || templateId == BatchDecoder.TEMPLATE_ID) {
            return form;
        }
        reducesRisk = RiskReduction.appliesTo(buffer, offset);
        orders = reducesRisk ? 0 : 1;
        validUntil = validUntil(buffer, offset);
        return header(buffer, offset);
    }

    /** Returns the number of commands in the last inspected message. */
    int commands() {
        return commands;
    }

    /** Returns the number of commands in the last inspected message that count towards the order rate limits. */
    int orders() {
        return orders;
    }

    /** Whether every command of the last valid message reduces risk. */
    boolean reducesRisk() {
        return reducesRisk;
    }

    /** Returns the latest validUntil in the last inspected message, in ns. */
    long validUntil() {
        return validUntil;
    }

    /** Returns the offset of the first command in a batch. */
    static int firstInner(final int offset) {
        return offset + FIRST_INNER;
    }

    /** Returns the length of a command within a validated batch, including the levels of a mass quote. */
    static int innerLength(final MutableDirectBuffer buffer, final int offset) {
        return CommandRules.lengthInBatch(buffer, offset, buffer.capacity() - offset);
    }

    static int templateId(final MutableDirectBuffer buffer, final int offset) {
        return unsigned(buffer, offset + MessageHeaderDecoder.templateIdEncodingOffset());
    }

    static int schemaId(final MutableDirectBuffer buffer, final int offset) {
        return unsigned(buffer, offset + MessageHeaderDecoder.schemaIdEncodingOffset());
    }

    static long requestIdHigh(final MutableDirectBuffer buffer, final int offset) {
        return buffer.getLong(
                offset + BLOCK + CommandHeaderDecoder.requestIdHighEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
    }

    static long requestIdLow(final MutableDirectBuffer buffer, final int offset) {
        return buffer.getLong(
                offset + BLOCK + CommandHeaderDecoder.requestIdLowEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
    }

    /** Overwrites the request id in a command's header. */
    static void requestId(final MutableDirectBuffer buffer, final int offset, final long high, final long low) {
        final int header = offset + BLOCK;
        buffer.putLong(header + CommandHeaderDecoder.requestIdHighEncodingOffset(), high, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(header + CommandHeaderDecoder.requestIdLowEncodingOffset(), low, ByteOrder.LITTLE_ENDIAN);
    }

    /** Overwrites the client-supplied identity fields with the authenticated ones. */
    static void stamp(
            final MutableDirectBuffer buffer,
            final int offset,
            final long account,
            final long actor,
            final long connectionId) {
        final int header = offset + BLOCK;
        buffer.putLong(header + CommandHeaderDecoder.accountEncodingOffset(), account, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(header + CommandHeaderDecoder.actorEncodingOffset(), actor, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(
                header + CommandHeaderDecoder.connectionIdEncodingOffset(), connectionId, ByteOrder.LITTLE_ENDIAN);
    }

    private RejectCode batch(
            final MutableDirectBuffer buffer, final int offset, final int length, final int blockLength) {
        if (blockLength != BatchDecoder.BLOCK_LENGTH || length > MAX_MESSAGE_LENGTH) {
            return RejectCode.BAD_MESSAGE;
        }
        final int count = unsigned(buffer, offset + BLOCK + BatchDecoder.countEncodingOffset());
        final int end = offset + length;
        int position = firstInner(offset);
        int found = 0;
        long latest = 0;
        int counted = 0;
        while (position < end) {
            if (end - position < MIN_LENGTH || found == CommandRules.MAX_BATCH_COMMANDS) {
                return RejectCode.MALFORMED_BATCH;
            }
            final int templateId = templateId(buffer, position);
            final int innerLength = CommandRules.lengthInBatch(buffer, position, end - position);
            if (schemaId(buffer, position) != BatchDecoder.SCHEMA_ID
                    || !CommandRules.mayBeInBatch(templateId)
                    || innerLength < MIN_LENGTH
                    || innerLength > CommandRules.maxLengthInBatch(templateId)
                    || blockLength(buffer, position) < CommandHeaderDecoder.ENCODED_LENGTH) {
                return RejectCode.MALFORMED_BATCH;
            }
            final RejectCode header = header(buffer, position);
            if (header != RejectCode.NULL_VAL) {
                return header;
            }
            latest = Math.max(latest, validUntil(buffer, position));
            // Every command that may be in a batch either places or changes orders, or reduces risk.
            counted += RiskReduction.appliesTo(buffer, position) ? 0 : 1;
            position += innerLength;
            found++;
        }
        if (found == 0 || found != count) {
            return RejectCode.MALFORMED_BATCH;
        }
        commands = found;
        orders = counted;
        reducesRisk = counted == 0;
        validUntil = latest;
        return RejectCode.NULL_VAL;
    }

    private static RejectCode withGroup(
            final MutableDirectBuffer buffer, final int offset, final int length, final int blockLength) {
        final int group = BLOCK + blockLength;
        if (length > CommandRules.MAX_LENGTH || length < group + GroupSizeEncodingDecoder.ENCODED_LENGTH) {
            return RejectCode.BAD_MESSAGE;
        }
        final int levelLength = unsigned(buffer, offset + group);
        final int levels = unsigned(buffer, offset + group + GroupSizeEncodingDecoder.numInGroupEncodingOffset());
        return length == group + GroupSizeEncodingDecoder.ENCODED_LENGTH + (long) levels * levelLength
                ? RejectCode.NULL_VAL
                : RejectCode.BAD_MESSAGE;
    }

    private static RejectCode header(final MutableDirectBuffer buffer, final int offset) {
        if (requestIdHigh(buffer, offset) == 0 && requestIdLow(buffer, offset) == 0) {
            return RejectCode.INVALID_REQUEST_ID;
        }
        return validUntil(buffer, offset) > 0 ? RejectCode.NULL_VAL : RejectCode.INVALID_VALID_UNTIL;
    }

    private static int blockLength(final MutableDirectBuffer buffer, final int offset) {
        return unsigned(buffer, offset + MessageHeaderDecoder.blockLengthEncodingOffset());
    }

    private static long validUntil(final MutableDirectBuffer buffer, final int offset) {
        return buffer.getLong(
                offset + BLOCK + CommandHeaderDecoder.validUntilEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
    }

    private static int unsigned(final MutableDirectBuffer buffer, final int index) {
        return buffer.getShort(index, ByteOrder.LITTLE_ENDIAN) & 0xffff;
    }
}
