package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.drills.history.RecordedResponse;

/**
 * The result of one attempt.
 *
 * @param code the status and error code, or the transport error; empty if accepted.
 * @param response the response; null unless accepted.
 */
record AttemptResult(Result result, String code, RecordedResponse response) {
    /** The possible outcomes of an attempt. */
    enum Result {
        /** The write or read succeeded. */
        ACCEPTED,
        /** The request was rejected permanently. */
        REJECTED,
        /** The request had no effect, but a retry may succeed. */
        REFUSED,
        /** No connection could be established. */
        UNREACHABLE,
        /** The request may have taken effect. */
        IN_DOUBT
    }

    /** Creates the reply for a successful attempt. */
    static AttemptResult accepted(final RecordedResponse response) {
        return new AttemptResult(Result.ACCEPTED, "", response);
    }

    /** Creates the reply for a failed or in-doubt attempt. */
    static AttemptResult without(final Result result, final String code) {
        return new AttemptResult(result, code, null);
    }
}
