/**
 * A development DeCoin node that reproduces the real node's HTTP API and failure modes in one small process.
 *
 * <p>For development and tests only: any client can mint coins. Start reading at
 * {@link io.unidatum.exchange.devnet.DecoinDevnet}; the rules of the chain are in {@code Chain}, which is independent
 * of HTTP. Shares no code with the exchange, so that each checks the other's reading of the protocol.
 */
package io.unidatum.exchange.devnet;
