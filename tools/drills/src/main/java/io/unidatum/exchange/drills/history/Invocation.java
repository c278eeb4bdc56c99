package io.unidatum.exchange.drills.history;

/**
 * A request in flight. Exactly one method is called once, from any thread, to record its outcome. A retried request has
 * failed only if every attempt definitely had no effect: once an attempt is in doubt, a later 503 does not resolve it.
 */
public interface Invocation {
    /** Records that the request was acknowledged. */
    void ok(RecordedResponse response);

    /**
     * Records that the request was rejected and definitely had no effect.
     *
     * @param code the reason, such as {@code UNKNOWN_ORDER}.
     */
    void failed(String code);

    /** Records that the outcome is unknown, as after a timeout, a broken connection or a 504. */
    void unknown(String reason);
}
