/**
 * The contract of a {@link io.unidatum.exchange.engine.handler.CommandHandler}. The handlers are in the subpackages,
 * which do not use each other. {@code CommandRouter} lists them all.
 */
package io.unidatum.exchange.engine.handler;
