/** Calls to the vault, which holds the keys. Start with {@code VaultClient}. */
package io.unidatum.exchange.custody.vault;
