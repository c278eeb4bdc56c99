/**
 * The outcomes of commands, which retries get again. {@code Senders} recognises a retry by its number, and
 * {@code RequestStore} by its request id.
 */
package io.unidatum.exchange.engine.state.requests;
