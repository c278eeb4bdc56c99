/**
 * The FIX session layer: TLS, logon by API key, and persistence of sequence numbers and sent messages in PostgreSQL,
 * shared by all gateways. It does not interpret application messages. Start reading at {@code FixConnection}, which
 * has the states of a socket, and go on with {@code FixLogonHandler} and {@code FixSession}.
 */
package io.unidatum.exchange.gateway.protocol.fix.session;
