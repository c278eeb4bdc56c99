/**
 * The gateway's read model: a view of the exchange that one thread builds from the journal. Other threads access it
 * through queries that wait for a sequence. Start with {@link io.unidatum.exchange.gateway.core.view.ReadModel}.
 */
package io.unidatum.exchange.gateway.core.view;
