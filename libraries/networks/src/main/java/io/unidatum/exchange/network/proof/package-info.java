/**
 * Proof-of-reserves types shared by the ledger adapter and the vault: the signed
 * {@link io.unidatum.exchange.network.proof.Statement}, and signatures that prove control of an address.
 */
package io.unidatum.exchange.network.proof;
