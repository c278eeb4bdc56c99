/**
 * The binary gateway for market makers: SBE messages framed with the Simple Open Framing Header, over TCP or TLS. It
 * authenticates, stamps account and actor on commands of the order entry schema, hands them to the cluster client, and
 * sends back outcomes and the account's own events. It also answers queries. The protocol is in
 * docs/developers/binary-api.md. Start with {@link io.unidatum.exchange.gateway.protocol.binary.BinaryVerticle}.
 *
 * <p>Threads: sessions run on the verticle's event loop. Outcomes come from the cluster client's thread through
 * {@link io.unidatum.exchange.gateway.protocol.binary.ResponseQueue}, private events from the read model's thread in
 * one task per journal frame. Per-command objects are pooled, but Vert.x and Netty still allocate for I/O.
 */
package io.unidatum.exchange.gateway.protocol.binary;
