/**
 * Operator tools for the chains: settlement proofs, node tests, returns from cold storage and recovery after a restore.
 */
package io.unidatum.exchange.cli.operator.settlement;
