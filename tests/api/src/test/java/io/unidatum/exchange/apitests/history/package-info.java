/** Tests queries of past orders and trades, whether a gateway's memory or PostgreSQL has them, or they are archived. */
package io.unidatum.exchange.apitests.history;
