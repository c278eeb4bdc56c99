package io.unidatum.exchange.cli.operator.admin.markets;

import io.unidatum.exchange.cli.operator.state.StateSource;
import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.snapshot.InstrumentStateDecoder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.agrona.DirectBuffer;

/**
 * The statuses of all instruments, and the statuses that they get back when a halt of all instruments ends. Only a
 * node's reference data has the latter, so they are not part of a view.
 */
final class MarketStatuses implements SnapshotMessageHandler {
    private static final int MAX_NAMED = 20;

    private final ExchangeView reference = new ExchangeView(0);
    private final Map<Integer, InstrumentStatus> remembered = new HashMap<>();

    private MarketStatuses() {}

    static MarketStatuses read(final StateSource state) {
        return state.reference(MarketStatuses::new);
    }

    /** Names the instruments that have another status; empty if there are none. */
    String otherThan(final InstrumentStatus status) {
        return exceptions(status, InstrumentView::status);
    }

    boolean isHaltingAll() {
        return !remembered.isEmpty();
    }

    /**
     * Names the instruments that will not be open when a halt of all instruments ends. That halt may have begun
     * already.
     */
    String closedAfterHalt() {
        return exceptions(
                InstrumentStatus.OPEN, market -> remembered.getOrDefault(market.instrumentId(), market.status()));
    }

    private String exceptions(
            final InstrumentStatus expected, final Function<InstrumentView, InstrumentStatus> statusOf) {
        final List<String> names = reference.instruments().stream()
                .filter(market -> market.listing() != ListingState.LISTED || statusOf.apply(market) != expected)
                .sorted(Comparator.comparing(InstrumentView::isDelisted))
                .map(market -> market.symbol() + " (" + word(market, statusOf.apply(market)) + ")")
                .toList();
        return String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMED)))
                + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "");
    }

    private static String word(final InstrumentView market, final InstrumentStatus status) {
        return market.listing() == ListingState.LISTED
                ? StatusActions.describe(status)
                : market.listing().name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void onSnapshotMessage(
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        reference.onSnapshotMessage(templateId, buffer, offset, blockLength, version);
        if (templateId == InstrumentStateDecoder.TEMPLATE_ID) {
            final InstrumentStateDecoder market =
                    new InstrumentStateDecoder().wrap(buffer, offset, blockLength, version);
            if (market.statusAfterHalt() != InstrumentStatus.NULL_VAL) {
                remembered.put((int) market.instrumentId(), market.statusAfterHalt());
            }
        }
    }
}
