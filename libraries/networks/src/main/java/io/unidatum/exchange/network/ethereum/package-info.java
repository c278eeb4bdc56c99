/**
 * Blocks, addresses and transactions of Ethereum and other EVM networks. Start with
 * {@link io.unidatum.exchange.network.ethereum.Ethereum}.
 */
package io.unidatum.exchange.network.ethereum;
