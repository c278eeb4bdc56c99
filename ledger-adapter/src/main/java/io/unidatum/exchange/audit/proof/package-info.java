/**
 * The proof of reserves. {@link io.unidatum.exchange.audit.proof.Proofs} builds a {@code SumTree} over each
 * asset's balances, publishes the signed roots, and serves customers their leaves. docs/traders/proof-of-reserves.md
 * describes the formats.
 */
package io.unidatum.exchange.audit.proof;
