/**
 * Loads the data that upcoming commands will need into the CPU cache, which affects only speed. Start with
 * {@link io.unidatum.exchange.engine.prefetch.Lookahead}.
 */
package io.unidatum.exchange.engine.prefetch;
