package io.unidatum.exchange.drills;

/**
 * The measured effect of one fault.
 *
 * @param serviceBackMs the time until orders were acknowledged again.
 * @param inFlight the number of requests in flight when the fault began.
 * @param healedMs the time from healing the fault until the exchange was healthy.
 */
record Round(String description, long serviceBackMs, int inFlight, long healedMs) {}
