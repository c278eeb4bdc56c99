package io.unidatum.exchange.gateway.view;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Measures how stale the view is. Once a second it requests the journal's end from the cluster. When the view reaches
 * that sequence, it is at least as fresh as the time of the request.
 *
 * <p>The age is unknown after a reload, and after a stall of the thread, since the process may have been suspended.
 * Confined to the read model's thread unless stated otherwise. Times come from {@link System#nanoTime()}.
 */
final class ViewAge {
    private static final long ASK_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MOST_NS = TimeUnit.SECONDS.toNanos(5);

    /** The freshness of the view. */
    enum State {
        /** The view is at most a few seconds old. */
        PRESENT,
        /** The view is, or may be, behind the journal. */
        CATCHING_UP,
        /** The view was current at the cluster's last response, but the cluster has been silent since. */
        CUT_OFF
    }

    private final Supplier<CompletableFuture<Long>> journalEnd;
    private CompletableFuture<Long> question;
    private long askedNs;
    private long nextQuestionNs;
    private long answeredNs;
    private volatile long lastStepNs;
    private volatile State lastState = State.CATCHING_UP;
    private volatile long asOfNs;
    private volatile boolean isKnown;
    private volatile boolean hasBeenPresent;

    /** The supplier queries the cluster for the journal's last sequence. */
    ViewAge(final Supplier<CompletableFuture<Long>> journalEnd, final long nowNs) {
        this.journalEnd = journalEnd;
        this.lastStepNs = nowNs;
        forget(nowNs);
    }

    /** Resets the state after the view has been reloaded. */
    void forget(final long nowNs) {
        hasBeenPresent = false;
        askAnew(nowNs);
    }

    private void askAnew(final long nowNs) {
        isKnown = false;
        question = null;
        nextQuestionNs = nowNs;
    }

    /** Records the view's progress. Call it in each duty cycle, before reading the state. */
    void step(final long nowNs, final long sequence) {
        if (nowNs - lastStepNs > PAUSE_NS) {
            askAnew(nowNs);
        }
        lastStepNs = nowNs;
        if (question == null) {
            if (nowNs - nextQuestionNs >= 0) {
                askedNs = nowNs;
                question = journalEnd.get();
            }
        } else if (question.isDone()) {
            onAnswer(nowNs, sequence);
        }
        lastState = state(nowNs);
    }

    private void onAnswer(final long nowNs, final long sequence) {
        if (question.isCompletedExceptionally()) {
            question = null;
            nextQuestionNs = nowNs + RETRY_NS;
            return;
        }
        answeredNs = nowNs;
        if (sequence >= question.join()) {
            asOfNs = askedNs;
            // The view has reached the last reported end, so any further staleness means that the cluster is silent.
            answeredNs = askedNs;
            isKnown = true;
            hasBeenPresent = true;
            question = null;
            nextQuestionNs = askedNs + ASK_NS;
        }
    }

    /**
     * Whether the view has been current at some point since it was loaded, with no long stall afterwards. Lag under
     * load and brief stalls are tolerated. May be called from any thread.
     *
     * @return false if the view may lack events from before its load or from a stall.
     */
    boolean hasCaughtUp(final long nowNs) {
        return hasBeenPresent && (nowNs - asOfNs <= MOST_NS || isKnown && nowNs - lastStepNs <= MOST_NS);
    }

    /**
     * Returns the freshness as seen by stream subscribers. May be called from any thread.
     *
     * @return the state of the last duty cycle, or CATCHING_UP if that was long ago.
     */
    State heard(final long nowNs) {
        return nowNs - lastStepNs > MOST_NS ? State.CATCHING_UP : lastState;
    }

    State state(final long nowNs) {
        if (!isKnown) {
            return State.CATCHING_UP;
        }
        if (nowNs - asOfNs <= MOST_NS) {
            return State.PRESENT;
        }
        return nowNs - answeredNs <= MOST_NS ? State.CATCHING_UP : State.CUT_OFF;
    }
}
