package io.unidatum.exchange.ledger.events;

import io.unidatum.exchange.ledger.rows.JournalBatch;
import io.unidatum.exchange.ledger.rows.LedgerFault;
import io.unidatum.exchange.ledger.rows.StartPoint;
import io.unidatum.exchange.protocol.EventReader;
import io.unidatum.exchange.sbe.event.ConnectionChangedDecoder;
import io.unidatum.exchange.sbe.event.DeadManTimerSetDecoder;
import io.unidatum.exchange.sbe.event.MakerProtectionChangedDecoder;
import io.unidatum.exchange.sbe.event.OrderAcceptedDecoder;
import io.unidatum.exchange.sbe.event.OrderAmendedDecoder;
import io.unidatum.exchange.sbe.event.OrderCancelledDecoder;
import io.unidatum.exchange.sbe.event.OrderReducedDecoder;
import io.unidatum.exchange.sbe.event.OrderRefilledDecoder;
import io.unidatum.exchange.sbe.event.OrderRestedDecoder;
import io.unidatum.exchange.sbe.event.OrderTermsDecoder;
import io.unidatum.exchange.sbe.event.OrderTriggeredDecoder;
import io.unidatum.exchange.sbe.event.SpendingChangedDecoder;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * Translates events into rows by dispatching to the translator for each subject. The output depends only on the events
 * and the initial state. Not thread safe.
 */
public final class EventTranslator {
    private final EventReader reader = new EventReader();
    private final OrderTranslator orders;
    private final TradeTranslator trades;
    private final RiskTranslator risk;
    private final FirmTranslator firms = new FirmTranslator();
    private final List<Translator> all;

    /** Creates a translator from the state before the first event. */
    public EventTranslator(final StartPoint.Known known, final DecListener decListener) {
        final InstrumentAssets instruments = new InstrumentAssets(known.assetsByInstrument());
        final DecMovements dec = new DecMovements(instruments, known.decAsset(), decListener);
        orders = new OrderTranslator(instruments);
        trades = new TradeTranslator(instruments, dec, known.countsPositions());
        risk = new RiskTranslator(known.deadManTimeouts());
        all = List.of(
                orders,
                trades,
                risk,
                firms,
                new AdminTranslator(instruments, dec),
                new BackEndTranslator(),
                new BalanceTranslator(dec),
                new FundsTranslator(dec),
                new ListingTranslator(),
                new RetentionTranslator());
    }

    /**
     * Adds an event's rows to a batch.
     *
     * @param time of the event, ns.
     * @throws LedgerFault if the event is unknown, since skipping it could lose a balance change.
     */
    public void onEvent(
            final JournalBatch batch,
            final long sequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        final Translator trading = tradingTranslator(templateId);
        if (trading != null) {
            reader.read(templateId, buffer, offset, blockLength, version, trading.at(batch, sequence, time));
            return;
        }
        for (final Translator translator : all) {
            if (!reader.read(templateId, buffer, offset, blockLength, version, translator.at(batch, sequence, time))) {
                throw new LedgerFault("Event " + sequence + " of the journal is of a kind (" + templateId
                        + ") that this ledger adapter does not know. Nothing of it was written: start a newer version "
                        + "of the adapter, which continues from there.");
            }
        }
        batch.isUrgent = true;
    }

    /**
     * Returns the one translator of an event of routine trading. Returns null for a deposit, withdrawal, transfer or
     * administrative change, which is rare enough to be offered to all.
     */
    private Translator tradingTranslator(final int templateId) {
        return switch (templateId) {
            case TradeDecoder.TEMPLATE_ID -> trades;
            case OrderAcceptedDecoder.TEMPLATE_ID,
                    OrderTermsDecoder.TEMPLATE_ID,
                    OrderRestedDecoder.TEMPLATE_ID,
                    OrderRefilledDecoder.TEMPLATE_ID,
                    OrderTriggeredDecoder.TEMPLATE_ID,
                    OrderAmendedDecoder.TEMPLATE_ID,
                    OrderReducedDecoder.TEMPLATE_ID,
                    OrderCancelledDecoder.TEMPLATE_ID -> orders;
            case SpendingChangedDecoder.TEMPLATE_ID,
                    DeadManTimerSetDecoder.TEMPLATE_ID,
                    ConnectionChangedDecoder.TEMPLATE_ID -> risk;
            case MakerProtectionChangedDecoder.TEMPLATE_ID -> firms;
            default -> null;
        };
    }
}
