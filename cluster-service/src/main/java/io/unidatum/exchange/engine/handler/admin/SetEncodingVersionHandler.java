package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.ProgressCounter;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AdminEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.matching.MarketResumption;
import io.unidatum.exchange.engine.matching.MassCancellation;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.Purge;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetEncodingVersionDecoder;

/** Handles SetEncodingVersion, which takes effect from the next frame. The version can never be lowered. */
public final class SetEncodingVersionHandler implements CommandHandler {
    private final SetEncodingVersionDecoder decoder = new SetEncodingVersionDecoder();
    private final ExchangeState state;
    private final JournalFramer framer;
    private final AdminEvents events;
    private final MarketResumption resumption;
    private final MassCancellation cancellation;

    public SetEncodingVersionHandler(
            final ExchangeState state,
            final JournalFramer framer,
            final AdminEvents events,
            final MarketResumption resumption,
            final MassCancellation cancellation) {
        this.state = state;
        this.framer = framer;
        this.events = events;
        this.resumption = resumption;
        this.cancellation = cancellation;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        if (decoder.encodingVersion() < state.encodingVersion()
                || decoder.encodingVersion() > JournalFramer.LAST_ENCODING_VERSION) {
            return RejectReason.UNSUPPORTED_VERSION;
        }
        final ProgressCounter progress = new ProgressCounter(state.onProgress());
        // The cancels come first, because their events belong to a frame of the old version.
        if (!state.cancelsOrdersOfBlockedAccounts() && decoder.encodingVersion() >= EncodingVersions.SAFEGUARDS) {
            cancelOrdersOfBlockedAccounts(progress);
        }
        if (!state.forgetsOldDeposits() && decoder.encodingVersion() >= EncodingVersions.CAPACITY) {
            state.deposits.resequence(framer.lastSequence() + 1, progress);
        }
        if (!state.hasPublicOrderIds() && decoder.encodingVersion() >= EncodingVersions.GROUPS) {
            state.instruments.sorted().forEach(instrument -> upgradeBook(instrument, progress));
        }
        if (!state.hasReferencePrices()) {
            // Older snapshots have no reference prices, so the nodes may differ in them until now.
            state.instruments.sorted().forEach(instrument -> instrument.referencePrice(instrument.lastPrice()));
        }
        state.encodingVersion(decoder.encodingVersion());
        if (state.tradesAroundOverdueOrders()) {
            state.purges.forEach(this::reopenIfOnlyExpiring);
        }
        events.encodingVersionChanged(decoder.encodingVersion());
        return RejectReason.NONE;
    }

    private void cancelOrdersOfBlockedAccounts(final ProgressCounter progress) {
        for (final int account : state.accounts.sorted()) {
            progress.step();
            if (state.accounts.isBlockedItself(account)) {
                cancellation.cancelBlocked(state.barrier.preserveAccount(account));
            }
        }
    }

    private void reopenIfOnlyExpiring(final Purge purge) {
        if (!purge.coversAnySide()) {
            state.purges.begin(purge.instrument, false);
            resumption.onResumed(purge.instrument);
        }
    }

    /** Gives resting orders their public ids, and has a running auction show its triggered orders. */
    private void upgradeBook(final Instrument instrument, final ProgressCounter progress) {
        instrument.assignPublicIds(state.barrier, progress);
        if (instrument.status() == InstrumentStatus.AUCTION) {
            resumption.onResumed(instrument);
        }
    }
}
