/**
 * The reference model: a deliberately simple implementation of the exchange's rules, using linear searches and big
 * integers. It consumes the same encoded commands as the state machine and produces encoded responses, events and
 * snapshots, so the two can be compared byte for byte.
 *
 * <p>It shares the schemas with the engine, but none of its logic. Start with
 * {@link io.unidatum.exchange.engine.model.ModelExchange}; order execution is in {@code ModelMatching} and
 * {@code ModelTriggers}.
 */
package io.unidatum.exchange.engine.model;
