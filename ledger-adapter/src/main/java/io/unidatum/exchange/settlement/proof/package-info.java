/**
 * The proof of reserves. {@link io.unidatum.exchange.settlement.proof.Proofs} has a {@code SumTree} built over each
 * asset's balances, has the roots signed, and serves customers their leaves. docs/proof-of-reserves.md has the formats.
 */
package io.unidatum.exchange.settlement.proof;
