/** FIX message encoding: custom tags, field values and execution reports. Independent of the session layer. */
package io.unidatum.exchange.gateway.protocol.fix.message;
