/**
 * The FIX protocol. Start with {@code session}, which handles logon and sequence numbers for three services:
 * {@code order} for order entry, {@code market} for market data and {@code copy} for drop copies. They share the
 * encoding in {@code message}.
 */
package io.unidatum.exchange.gateway.protocol.fix;
