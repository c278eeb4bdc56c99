package io.unidatum.exchange.drills.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** What became of a load's requests, in numbers. Thread safe. */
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

    /** Requests without their last answer. */
    public int inFlight() {
        return inFlight.get();
    }

    /** Requests sent, each counted once. */
    public long requests() {
        return sent.sum();
    }

    /** Requests that were due while every client had as many in flight as it may. */
    public long heldBack() {
        return heldBack.sum();
    }

    /** Requests whose fate was never learnt. */
    public long unknown() {
        return unknown.sum();
    }

    /** How often the exchange could not take a request at the moment, by status and code. */
    public Map<String, Integer> refusals() {
        return new TreeMap<>(refusals);
    }

    /** How often an attempt had no answer and the request was sent again, by what happened. */
    public Map<String, Integer> attempts() {
        return new TreeMap<>(attempts);
    }

    /** How often a request was rejected for good, by status and code. */
    public Map<String, Integer> rejects() {
        return new TreeMap<>(rejects);
    }

    /**
     * What clients saw that they should not see while the exchange serves: no answer, no connection, a refusal for want
     * of service.
     *
     * @return one line for each kind, with how often; empty if there was none.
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

    void askedAgain(final String code) {
        attempts.merge(code, 1, Integer::sum);
        errors.merge("had to be sent again after " + code, 1, Integer::sum);
    }

    void holdBack() {
        heldBack.increment();
    }

    void completed(final Reply reply, final boolean isUnknown) {
        if (isUnknown) {
            unknown.increment();
            errors.merge("have no certain answer", 1, Integer::sum);
        } else if (reply.result() == Reply.Result.ACCEPTED) {
            accepted.increment();
        } else if (reply.result() == Reply.Result.REJECTED) {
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
