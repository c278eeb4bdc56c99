/** Tests a gateway's limits on connections and on the rate of orders. */
package io.unidatum.exchange.apitests.limits;
