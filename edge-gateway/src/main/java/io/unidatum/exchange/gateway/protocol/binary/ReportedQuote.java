package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.gateway.core.orders.QuoteRequest;
import io.unidatum.exchange.protocol.QuoteSummary;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/** The levels of a mass quote that requests per-level results, retained until its outcome arrives. */
record ReportedQuote(int instrumentId, List<QuoteRequest.Level> levels) {
    /** Finds such quotes among commands, and allocates only for them. Not thread safe. */
    static final class Reader {
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final MassQuoteDecoder quote = new MassQuoteDecoder();

        /**
         * Reads a command that has passed the {@link CommandGate}. Returns null unless it is a mass quote that reports
         * its levels. Truncated blocks are left for the cluster to reject.
         */
        ReportedQuote read(final DirectBuffer buffer, final int offset) {
            header.wrap(buffer, offset);
            if (header.templateId() != MassQuoteDecoder.TEMPLATE_ID
                    || header.blockLength() < MassQuoteDecoder.BLOCK_LENGTH) {
                return null;
            }
            final int block = offset + MessageHeaderDecoder.ENCODED_LENGTH;
            quote.wrap(buffer, block, header.blockLength(), MassQuoteDecoder.SCHEMA_VERSION);
            if ((quote.flags().getRaw() & QuoteSummary.FLAGS) == 0) {
                return null;
            }
            final MassQuoteDecoder.QuotesDecoder quotes = quote.quotes();
            if (quotes.count() > 0 && quotes.actingBlockLength() < MassQuoteDecoder.QuotesDecoder.sbeBlockLength()) {
                return null;
            }
            final List<QuoteRequest.Level> levels = new ArrayList<>(quotes.count());
            while (quotes.hasNext()) {
                quotes.next();
                levels.add(new QuoteRequest.Level(quotes.side(), quotes.price(), quotes.quantity()));
            }
            return new ReportedQuote((int) quote.instrumentId(), levels);
        }
    }
}
