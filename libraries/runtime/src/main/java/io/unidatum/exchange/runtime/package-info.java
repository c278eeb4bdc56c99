/**
 * Infrastructure shared by all exchange processes: the HTTP status server, metrics, idle strategies, and the Ed25519
 * keys that identify gateways, adapters and operators.
 *
 * <p>This package uses Agrona, SLF4J, Jackson and Micrometer. It does not depend on Aeron or on trading logic.
 */
package io.unidatum.exchange.runtime;
