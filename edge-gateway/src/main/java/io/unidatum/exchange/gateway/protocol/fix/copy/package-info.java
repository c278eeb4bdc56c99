/**
 * Drop copies: order and funding events of several accounts, for back offices. Start with
 * {@link io.unidatum.exchange.gateway.protocol.fix.copy.DropCopy}.
 */
package io.unidatum.exchange.gateway.protocol.fix.copy;
