package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.gateway.core.account.Execution;
import io.unidatum.exchange.gateway.core.account.MissedFills;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.sbe.session.StreamKind;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Takes one session from the sequence that it has to the live events. If the replay window reaches back that far, it
 * is replayed. Otherwise the session gets the missed fills from the ledger, and then a snapshot that says whether any
 * are still missing. The steps run on several threads, but one after another.
 */
final class StreamStart {
    private static final Duration VIEW_WAIT = Duration.ofSeconds(3);

    /** New fills may leave the window while the ledger is read, so with a lagging ledger the rounds would not end. */
    private static final int MAX_LEDGER_ROUNDS = 4;

    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final MessageEncoder encoder = new MessageEncoder();
    private final ReadModel readModel;
    private final PrivateEvents events;
    private final MissedFills missedFills;
    private final long account;
    private final long after;
    private final Target target;
    private int ledgerRounds;
    private long fillsMissingAfter;
    private boolean isResumed;

    /** Receives the frames. */
    interface Target {
        /** Sends missed fills. The result completes when there is room for more, and fails if the session has ended. */
        CompletionStage<?> onMissed(Frames frames);

        /**
         * Sends the last frames before the live events. It is called on the read model's thread, after the batches with
         * the events up to the sequence and before any later ones.
         */
        void onCaughtUp(Frames frames, long sequence);
    }

    /** {@code after} is the last sequence that the client has, or 0 for none. */
    StreamStart(
            final ReadModel readModel,
            final PrivateEvents events,
            final MissedFills missedFills,
            final long account,
            final long after,
            final Target target) {
        this.readModel = readModel;
        this.events = events;
        this.missedFills = missedFills;
        this.account = account;
        this.after = after;
        this.target = target;
    }

    /** Returns a future that fails if the read model does not catch up in time. */
    CompletableFuture<Void> run() {
        return readModel.isBeyondJournal(after).thenCompose(isBeyond -> {
            if (isBeyond) {
                // The client has seen a history that the exchange has lost, so nothing can be said about its fills.
                fillsMissingAfter = after;
            }
            return continueAfter(isBeyond ? 0 : after);
        });
    }

    private CompletableFuture<Void> continueAfter(final long known) {
        final BooleanSupplier needsSnapshot = () -> known == 0 || ledgerRounds > 0 || !events.canReplay(known);
        return PrivateEvents.State.queryList(
                        readModel, account, known, VIEW_WAIT, needsSnapshot, state -> continueAfter(known, state))
                .thenCompose(Function.identity());
    }

    private CompletableFuture<Void> continueAfter(final long known, final PrivateEvents.State state) {
        final Frames frames = new Frames();
        final boolean mayHaveFills = known != 0 && state.lastFill() > known;
        // The ledger supplies nothing but fills, so a snapshot must follow it, and a replay matters only for its fills.
        final boolean usedLedger = ledgerRounds > 0;
        final boolean isReplayed = known != 0 && events.canReplay(known) && (mayHaveFills || !usedLedger);
        if (isReplayed) {
            resume(frames);
            events.replay(account, known, frames);
        } else if (mayHaveFills) {
            if (ledgerRounds < MAX_LEDGER_ROUNDS) {
                return readLedger(known, state.lastFill(), state.sequence());
            }
            onMissing(known);
        }
        if (!isReplayed || usedLedger) {
            frames.add(encoder.frame(), encoder.start(StreamKind.SNAPSHOT, state.sequence(), fillsMissingAfter));
            state.addSnapshot(frames);
        }
        frames.add(encoder.frame(), encoder.through(state.sequence(), state.time()));
        target.onCaughtUp(frames, state.sequence());
        return DONE;
    }

    private CompletableFuture<Void> readLedger(final long known, final long lastFill, final long viewSequence) {
        ledgerRounds++;
        return missedFills.read(account, known, lastFill, this::onFills).thenCompose(isComplete -> {
            if (!isComplete) {
                onMissing(known);
                ledgerRounds = MAX_LEDGER_ROUNDS;
            }
            return continueAfter(viewSequence);
        });
    }

    private CompletionStage<?> onFills(final List<Execution> fills) {
        final Frames frames = new Frames();
        if (!fills.isEmpty()) {
            resume(frames);
        }
        for (final Execution execution : fills) {
            frames.add(encoder.frame(), encoder.fill(execution.order(), execution.fill()));
            frames.add(encoder.frame(), encoder.order(execution.order()));
        }
        return target.onMissed(frames);
    }

    private void onMissing(final long known) {
        if (fillsMissingAfter == 0) {
            fillsMissingAfter = known;
        }
    }

    private void resume(final Frames frames) {
        if (!isResumed) {
            isResumed = true;
            frames.add(encoder.frame(), encoder.start(StreamKind.RESUMED, after, 0));
        }
    }
}
