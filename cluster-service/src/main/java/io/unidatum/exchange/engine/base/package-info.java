/**
 * The engine's building blocks, which know nothing of its state: exact arithmetic in
 * {@link io.unidatum.exchange.engine.base.Money}, fixed-length text, hash tables, the flat arrays of
 * {@link io.unidatum.exchange.engine.base.RecordTable}, the write barrier of snapshots, and the limits in
 * {@link io.unidatum.exchange.engine.base.EngineLimits}.
 */
package io.unidatum.exchange.engine.base;
