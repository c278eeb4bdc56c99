package io.unidatum.exchange.gateway.protocol.fix.session;

import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks the requests of a session that still await a response. When the session resumes on any gateway, the client
 * must resend everything from the oldest pending request, and settled requests are skipped. Not thread safe.
 */
final class OpenRequests {
    private final NavigableSet<Integer> open;
    private final Set<Integer> awaitingResend;
    private int known;
    private String text;

    /**
     * Restores the state written by {@link #toString}. {@code nextIn} is the first sequence number not yet received.
     */
    OpenRequests(final String text, final int nextIn) {
        this.text = text;
        this.known = nextIn;
        this.open = Stream.of(text.split(","))
                .filter(number -> !number.isEmpty())
                .map(Integer::valueOf)
                .collect(Collectors.toCollection(TreeSet::new));
        this.awaitingResend = new HashSet<>(open);
    }

    /** Returns the first sequence number that the client must resend. */
    int first() {
        return open.isEmpty() ? known : Math.min(known, open.first());
    }

    /** Returns the first sequence number that has never been received. */
    int known() {
        return known;
    }

    /** Whether a resent message has already been handled. */
    boolean isSettled(final int request) {
        return request < known && !open.contains(request);
    }

    /** Records that all messages before this sequence number have been received. */
    void known(final int nextIn) {
        known = Math.max(known, nextIn);
    }

    /** Ends recovery by settling the pending requests that the client gap-filled instead of resending. */
    void caughtUp() {
        awaitingResend.forEach(this::settle);
        awaitingResend.clear();
    }

    void markPending(final int request) {
        awaitingResend.remove(request);
        if (open.add(request)) {
            text = null;
        }
    }

    void settle(final int request) {
        if (open.remove(request)) {
            text = null;
        }
    }

    void reset() {
        open.clear();
        awaitingResend.clear();
        known = 1;
        text = "";
    }

    /** Returns the pending sequence numbers, separated by commas. */
    @Override
    public String toString() {
        if (text == null) {
            text = open.stream().map(String::valueOf).collect(Collectors.joining(","));
        }
        return text;
    }
}
