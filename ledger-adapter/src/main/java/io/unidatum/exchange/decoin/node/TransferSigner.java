package io.unidatum.exchange.decoin.node;

/** Signs transfers for the wallets. No other part of settlement sees a key, so keys can be external. Thread safe. */
public interface TransferSigner {
    /** Returns the number of retired seeds for which the signer still has keys. */
    default int oldSeeds() {
        return 0;
    }

    /** The public key of a wallet: x and y, 64 bytes. */
    byte[] publicKey(KeyPath path);

    /** Signs the single SHA-256 hash of the bytes with ECDSA, and returns r and s as 64 bytes. */
    byte[] sign(KeyPath path, byte[] signedBytes);
}
