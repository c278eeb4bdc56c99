/**
 * Records client requests and responses with their timestamps, as the input for verification. This package must not
 * depend on exchange logic, apart from the format of amounts.
 *
 * <p>Start with {@link io.unidatum.exchange.drills.history.HistoryRecorder}, which loads write to, and
 * {@link io.unidatum.exchange.drills.history.Operation}, which the checks read.
 */
package io.unidatum.exchange.drills.history;
