/**
 * Takes a command to its handler, and encodes the response. {@link io.unidatum.exchange.engine.dispatch.GroupExecutor}
 * checks its number, {@link io.unidatum.exchange.engine.dispatch.CommandExecutor} its sender and request id, and
 * {@link io.unidatum.exchange.engine.dispatch.CommandRouter} finds the handler. {@code DueWork} runs the scheduled
 * actions, and {@code Lookahead} loads the data of upcoming commands into the CPU cache.
 */
package io.unidatum.exchange.engine.dispatch;
