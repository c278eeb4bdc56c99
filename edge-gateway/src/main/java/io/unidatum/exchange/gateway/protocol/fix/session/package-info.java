/**
 * The FIX session layer: TLS, logon by API key, and persistence of sequence numbers and sent messages in PostgreSQL,
 * shared by all gateways. It does not interpret application messages.
 */
package io.unidatum.exchange.gateway.protocol.fix.session;
