package io.unidatum.exchange.drills.history;

/** The outcome of a request from the client's point of view. */
public enum Outcome {
    /** The request was executed and acknowledged. */
    OK,
    /** The request was rejected; it had no effect and never will. */
    FAILED,
    /** There was no conclusive response. The request may have taken effect, or may still do so, at most once. */
    UNKNOWN
}
