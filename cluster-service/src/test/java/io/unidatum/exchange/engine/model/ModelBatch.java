package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.GroupSizeEncodingDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.NewOcoDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** Validates the structure of variable-length commands. */
final class ModelBatch {
    private static final int MAX_COUNT = 64;
    private static final Set<Integer> WITHIN = Set.of(
            NewOrderDecoder.TEMPLATE_ID,
            CancelOrderDecoder.TEMPLATE_ID,
            AmendOrderDecoder.TEMPLATE_ID,
            NewOcoDecoder.TEMPLATE_ID);

    private ModelBatch() {}

    /** Splits a batch into its commands, and returns whether it is well formed. */
    static boolean split(final ModelCommand command, final List<byte[]> inner) {
        if (command.blockLength < BatchDecoder.BLOCK_LENGTH) {
            return false;
        }
        final int count = command.read(new BatchDecoder()).count();
        int at = ModelCommand.BLOCK + command.blockLength;
        for (int i = 0; i < count && i <= MAX_COUNT; i++) {
            if (at + ModelCommand.BLOCK > command.bytes.length) {
                return false;
            }
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(command.buffer, at);
            final boolean isQuote = header.templateId() == MassQuoteDecoder.TEMPLATE_ID;
            final int blockEnd = at + ModelCommand.BLOCK + header.blockLength();
            final long end = isQuote ? endOfGroup(command, blockEnd) : blockEnd;
            if (end > command.bytes.length || !isQuote && !WITHIN.contains(header.templateId())) {
                return false;
            }
            inner.add(Arrays.copyOfRange(command.bytes, at, (int) end));
            at = (int) end;
        }
        return count >= 1 && count <= MAX_COUNT && at == command.bytes.length;
    }

    /** Whether a mass quote's group ends where the message does. */
    static boolean hasWholeGroup(final ModelCommand command) {
        final int at = ModelCommand.BLOCK + command.blockLength;
        return endOfGroup(command, at) == command.bytes.length
                && new GroupSizeEncodingDecoder().wrap(command.buffer, at).blockLength()
                        >= MassQuoteDecoder.QuotesDecoder.sbeBlockLength();
    }

    private static long endOfGroup(final ModelCommand command, final int at) {
        final int entries = at + GroupSizeEncodingDecoder.ENCODED_LENGTH;
        if (entries > command.bytes.length) {
            return entries;
        }
        final GroupSizeEncodingDecoder group = new GroupSizeEncodingDecoder().wrap(command.buffer, at);
        return entries + (long) group.blockLength() * group.numInGroup();
    }
}
