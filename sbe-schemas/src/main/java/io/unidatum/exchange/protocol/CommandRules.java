package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.GroupSizeEncodingDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.NewOcoDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderListDecoder;
import io.unidatum.exchange.sbe.order.ReplaceOrderDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/** Command size limits and batching rules, shared by the state machine, gateways and clients. */
public final class CommandRules {
    /** Maximum command length in bytes, including the SBE message header. Sized for a full mass quote. */
    public static final int MAX_LENGTH = 2048;

    /** Maximum length of a command that has neither a repeating group, nor a reference or beneficiary. */
    public static final int MAX_FIXED_LENGTH = 256;

    /** Maximum number of commands in a batch. */
    public static final int MAX_BATCH_COMMANDS = 64;

    /** Maximum total length of the commands in a batch, in bytes. Only mass quotes can exceed it. */
    public static final int MAX_BATCH_LENGTH = MAX_BATCH_COMMANDS * MAX_FIXED_LENGTH;

    /** Maximum number of commands in a CommandGroup. */
    public static final int MAX_GROUP_COMMANDS = 256;

    /** Maximum length of a CommandGroup in bytes, including its packed commands. */
    public static final int MAX_GROUP_LENGTH = 16 * 1024;

    /** Maximum number of outcomes that are kept for a gateway's numbered commands. */
    public static final int MAX_GATEWAY_WINDOW = 1 << 16;

    /** Maximum number of outcomes that are kept for the numbered commands of all senders of one firm. */
    public static final int MAX_FIRM_WINDOW = 1 << 14;

    /** Maximum number of levels in a mass quote. */
    public static final int MAX_QUOTES = 64;

    private CommandRules() {}

    /** Whether commands with this template id are allowed in a batch. */
    public static boolean mayBeInBatch(final int templateId) {
        return switch (templateId) {
            case NewOrderDecoder.TEMPLATE_ID,
                    CancelOrderDecoder.TEMPLATE_ID,
                    AmendOrderDecoder.TEMPLATE_ID,
                    NewOcoDecoder.TEMPLATE_ID,
                    MassQuoteDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    /**
     * Returns the length of a command in a batch, including its SBE message header and the levels of a mass quote.
     *
     * @param room the number of bytes from the offset to the end of the batch.
     * @return the length, or -1 if the command is cut off.
     */
    public static int lengthInBatch(final DirectBuffer buffer, final int offset, final int room) {
        if (room < MessageHeaderDecoder.ENCODED_LENGTH) {
            return -1;
        }
        final int blockEnd = MessageHeaderDecoder.ENCODED_LENGTH
                + unsigned(buffer, offset + MessageHeaderDecoder.blockLengthEncodingOffset());
        long length = blockEnd;
        if (unsigned(buffer, offset + MessageHeaderDecoder.templateIdEncodingOffset())
                == MassQuoteDecoder.TEMPLATE_ID) {
            length += GroupSizeEncodingDecoder.ENCODED_LENGTH;
            if (length <= room) {
                final int group = offset + blockEnd;
                length += (long) unsigned(buffer, group + GroupSizeEncodingDecoder.blockLengthEncodingOffset())
                        * unsigned(buffer, group + GroupSizeEncodingDecoder.numInGroupEncodingOffset());
            }
        }
        return length <= room ? (int) length : -1;
    }

    /** Returns the maximum length in bytes of a command that {@link #mayBeInBatch may be in a batch}. */
    public static int maxLengthInBatch(final int templateId) {
        return templateId == MassQuoteDecoder.TEMPLATE_ID ? MAX_LENGTH : MAX_FIXED_LENGTH;
    }

    /** Whether commands with this template id place or modify orders, and so count towards order rate limits. */
    public static boolean isOrder(final int templateId) {
        return switch (templateId) {
            case NewOrderDecoder.TEMPLATE_ID,
                    AmendOrderDecoder.TEMPLATE_ID,
                    NewOcoDecoder.TEMPLATE_ID,
                    NewOrderListDecoder.TEMPLATE_ID,
                    ReplaceOrderDecoder.TEMPLATE_ID,
                    MassQuoteDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    /** Whether commands with this template id are allowed in a TestOrder. */
    public static boolean mayBeTested(final int templateId) {
        return templateId == NewOrderDecoder.TEMPLATE_ID
                || templateId == NewOrderListDecoder.TEMPLATE_ID
                || templateId == ReplaceOrderDecoder.TEMPLATE_ID;
    }

    private static int unsigned(final DirectBuffer buffer, final int index) {
        return Short.toUnsignedInt(buffer.getShort(index, ByteOrder.LITTLE_ENDIAN));
    }
}
