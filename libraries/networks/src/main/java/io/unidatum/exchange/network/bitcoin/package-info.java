/** Bitcoin blocks, addresses and transactions. Start with {@link io.unidatum.exchange.network.bitcoin.Bitcoin}. */
package io.unidatum.exchange.network.bitcoin;
