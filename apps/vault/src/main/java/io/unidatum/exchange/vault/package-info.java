/**
 * A separate process that holds the private keys of the networks' wallets. It reads the journal itself, and pays only
 * the withdrawals recorded there. Start with {@link io.unidatum.exchange.vault.Vault}.
 */
package io.unidatum.exchange.vault;
