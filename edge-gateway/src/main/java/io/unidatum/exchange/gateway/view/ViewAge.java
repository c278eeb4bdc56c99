package io.unidatum.exchange.gateway.view;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Knows how old the view is. It asks the cluster every second how far the journal goes; a view that has got there is as
 * new as the question. Nothing is known of a view that was just loaded, nor after the thread has stood still: the
 * process may have been suspended. On the view's thread, unless said otherwise; times are of {@link System#nanoTime()}.
 */
final class ViewAge {
    private static final long ASK_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MOST_NS = TimeUnit.SECONDS.toNanos(5);

    /** What a question to the view may be told. */
    enum State {
        /** The view is the present, a few seconds at most apart. */
        PRESENT,
        /** The journal goes on beyond the view, or may do so: the view is the past. */
        CATCHING_UP,
        /** The view was the present when the cluster last answered. It has been silent since. */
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

    /** The supplier asks the cluster for the sequence of the journal's last event. */
    ViewAge(final Supplier<CompletableFuture<Long>> journalEnd, final long nowNs) {
        this.journalEnd = journalEnd;
        this.lastStepNs = nowNs;
        forget(nowNs);
    }

    /** The view is another one. */
    void forget(final long nowNs) {
        hasBeenPresent = false;
        askAnew(nowNs);
    }

    private void askAnew(final long nowNs) {
        isKnown = false;
        question = null;
        nextQuestionNs = nowNs;
    }

    /** Takes note of how far the view has got. Call it in each step, before anybody asks for the state. */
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
            // Silence from now on is the cluster's: there is no answer that the view has yet to reach.
            answeredNs = askedNs;
            isKnown = true;
            hasBeenPresent = true;
            question = null;
            nextQuestionNs = askedNs + ASK_NS;
        }
    }

    /**
     * Whether the view has been the present since it was loaded, and its thread has not stood still for long since. A
     * view that falls behind under load is good enough for this, and so is one that stood still for a moment. Any
     * thread.
     *
     * @return false if it may lack what happened before it was loaded or while the thread stood still.
     */
    boolean hasCaughtUp(final long nowNs) {
        return hasBeenPresent && (nowNs - asOfNs <= MOST_NS || isKnown && nowNs - lastStepNs <= MOST_NS);
    }

    /**
     * What somebody hears who is told of each change of the view. Any thread.
     *
     * @return as of the last step; the past if there was none for long.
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
