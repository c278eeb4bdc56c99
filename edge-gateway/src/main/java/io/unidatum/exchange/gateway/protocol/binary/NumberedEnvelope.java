package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.OpenSenderDecoder;
import io.unidatum.exchange.sbe.session.NumberedDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import org.agrona.MutableDirectBuffer;

/**
 * Reads a Numbered message. The numbers travel with their commands rather than being a mode of the session, so that no
 * gateway can mistake a numbered command for an ordinary one and execute it again. Not thread safe.
 */
final class NumberedEnvelope {
    private static final long MAX_NUMBER = Long.MAX_VALUE - CommandRules.MAX_BATCH_COMMANDS;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NumberedDecoder numbered = new NumberedDecoder();

    /** Returns false unless the message has a whole block, followed by the header of an order entry message. */
    boolean wrap(final MutableDirectBuffer buffer, final int offset, final int length) {
        header.wrap(buffer, offset);
        if (header.blockLength() < NumberedDecoder.BLOCK_LENGTH || length < length() + CommandGate.MIN_LENGTH) {
            return false;
        }
        numbered.wrapAndApplyHeader(buffer, offset, header);
        return CommandGate.schemaId(buffer, offset + length()) == OpenSenderDecoder.SCHEMA_ID;
    }

    /** Returns the number of bytes before the enclosed message. */
    int length() {
        return MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
    }

    /** Returns the reason for rejecting an enclosed message with this template id, or NULL_VAL if there is none. */
    RejectCode check(final int templateId) {
        if (templateId == OpenSenderDecoder.TEMPLATE_ID) {
            return RejectCode.COMMAND_NOT_ALLOWED;
        }
        return epoch() > 0 && number() > 0 && number() <= MAX_NUMBER
                ? RejectCode.NULL_VAL
                : RejectCode.INVALID_REQUEST_ID;
    }

    long epoch() {
        return numbered.epoch();
    }

    /** Returns the number of the first enclosed command. */
    long number() {
        return numbered.number();
    }
}
