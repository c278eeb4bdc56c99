/** Operator tools for the chains: settlement proofs, node tests and returns from cold storage. */
package io.unidatum.exchange.cli.operator.settlement;
