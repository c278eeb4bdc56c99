/**
 * What the ledger adapter and the vault share of the proof of reserves: the {@link
 * io.unidatum.exchange.network.proof.Statement} that is signed, and signatures that show who holds an address.
 */
package io.unidatum.exchange.network.proof;
