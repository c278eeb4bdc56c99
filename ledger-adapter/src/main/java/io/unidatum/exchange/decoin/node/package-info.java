/**
 * The DeCoin protocol: keys, addresses, transfer encoding and the HTTP client.
 *
 * <p>This package does not depend on accounts, trades or PostgreSQL. Bouncy Castle does all curve arithmetic. Start
 * with {@code Transfer}.
 */
package io.unidatum.exchange.decoin.node;
