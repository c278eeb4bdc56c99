package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderDecoder;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;

/** Builds markets from a state image's instruments and orders. Not thread safe. */
final class ImageLoader implements SnapshotMessageHandler {
    private final SnapshotHeaderDecoder header = new SnapshotHeaderDecoder();
    private final Supplier<PublishedMarkets> emptyMarkets;
    private PublishedMarkets markets;

    ImageLoader(final Supplier<PublishedMarkets> emptyMarkets) {
        this.emptyMarkets = emptyMarkets;
        this.markets = emptyMarkets.get();
    }

    /** The markets from the most recent image; empty if no image was loaded. */
    PublishedMarkets markets() {
        return markets;
    }

    @Override
    public void onSnapshotMessage(
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        if (templateId == SnapshotHeaderDecoder.TEMPLATE_ID) {
            markets = emptyMarkets.get();
            markets.booksKnownTo(
                    header.wrap(buffer, offset, blockLength, version).lastSequence());
        }
        markets.imageHandler().onSnapshotMessage(templateId, buffer, offset, blockLength, version);
    }
}
