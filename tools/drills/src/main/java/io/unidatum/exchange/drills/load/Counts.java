package io.unidatum.exchange.drills.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** Counts a load's requests by outcome. Thread safe. */
public final class Counts {
    private final AtomicInteger inFlight = new AtomicInteger();
    private final LongAdder sent = new LongAdder();
    private final LongAdder heldBack = new LongAdder();
    private final LongAdder accepted = new LongAdder();
    private final LongAdder unknown = new LongAdder();
    private final Map<String, Integer> attempts = new ConcurrentHashMap<>();
    private final Map<String, Integer> refusals = new ConcurrentHashMap<>();
    private final Map<String, Integer> rejects = new ConcurrentHashMap<>();
    private final Map<String, Integer> errors = new ConcurrentHashMap<>();

    Counts() {}

    /** Returns the number of requests awaiting their final response. */
    public int inFlight() {
        return inFlight.get();
    }

    /** Returns the number of requests sent, excluding retries. */
    public long requests() {
        return sent.sum();
    }

    /** Returns the number of requests skipped because every client was at its in-flight limit. */
    public long heldBack() {
        return heldBack.sum();
    }

    /** Returns the number of requests whose outcome remained unknown. */
    public long unknown() {
        return unknown.sum();
    }

    /** Returns the counts of transient rejections by status and code. */
    public Map<String, Integer> refusals() {
        return new TreeMap<>(refusals);
    }

    /** Returns the retry counts by cause. */
    public Map<String, Integer> attempts() {
        return new TreeMap<>(attempts);
    }

    /** Returns the counts of permanent rejections by status and code. */
    public Map<String, Integer> rejects() {
        return new TreeMap<>(rejects);
    }

    /**
     * Returns the availability errors that clients saw: timeouts, connection failures and transient rejections. There
     * is one line, with a count, per kind of error.
     */
    public List<String> errors() {
        final List<String> lines = new ArrayList<>();
        new TreeMap<>(errors).forEach((error, count) -> lines.add(count + " requests " + error));
        return lines;
    }

    /** Forgets the {@link #errors()} so far, after a deliberate outage. All other counts remain. */
    public void clearErrors() {
        errors.clear();
    }

    long answered() {
        return requests() - inFlight();
    }

    void sent() {
        sent.increment();
        inFlight.incrementAndGet();
    }

    void retried(final String code) {
        attempts.merge(code, 1, Integer::sum);
        errors.merge("had to be sent again after " + code, 1, Integer::sum);
    }

    void holdBack() {
        heldBack.increment();
    }

    void completed(final AttemptResult reply, final boolean isUnknown) {
        if (isUnknown) {
            unknown.increment();
            errors.merge("have no certain answer", 1, Integer::sum);
        } else if (reply.result() == AttemptResult.Result.ACCEPTED) {
            accepted.increment();
        } else if (reply.result() == AttemptResult.Result.REJECTED) {
            rejects.merge(reply.code(), 1, Integer::sum);
        } else {
            refusals.merge(reply.code(), 1, Integer::sum);
            errors.merge("were refused with " + reply.code(), 1, Integer::sum);
        }
        inFlight.decrementAndGet();
    }

    @Override
    public String toString() {
        return "sent " + sent + ", accepted " + accepted + ", rejected " + rejects() + ", refused " + refusals()
                + ", asked again after " + attempts() + ", unknown for good " + unknown + ", held back "
                + heldBack + ", in flight " + inFlight;
    }
}
