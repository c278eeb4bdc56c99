/**
 * A read model of the exchange, kept up to date from the journal: balances, open orders and fills. Start with
 * {@link io.unidatum.exchange.client.view.ExchangeView}.
 *
 * <p>Uses the codecs and the interfaces of {@code client.journal}; does not depend on Aeron.
 */
package io.unidatum.exchange.client.view;
