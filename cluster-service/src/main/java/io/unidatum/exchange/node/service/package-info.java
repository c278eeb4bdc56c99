/**
 * The clustered service, which feeds the state machine from the Raft log, and the authentication of its sessions.
 *
 * <p>May use {@code engine}, {@code node.journal}, {@code node.snapshot} and {@code node.election}. Start with
 * {@link io.unidatum.exchange.node.service.ExchangeService}.
 */
package io.unidatum.exchange.node.service;
