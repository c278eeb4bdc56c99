/**
 * The secp256k1 keys that all supported networks use, and their BIP 32 derivation. Start with
 * {@link io.unidatum.exchange.network.keys.Bip32Key}.
 */
package io.unidatum.exchange.network.keys;
