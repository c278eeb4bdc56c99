package io.unidatum.exchange.settlement.decoin;

/** Signs transfers for the wallets. Keys may live elsewhere: nothing else of settlement sees one. Thread safe. */
public interface TransferSigner {
    /** The number of replaced seeds whose keys the signer still has; 0 if there is only the present seed. */
    default int oldSeeds() {
        return 0;
    }

    /** The public key of a wallet: x and y, 64 bytes. */
    byte[] publicKey(KeyPath path);

    /** Signs a transfer by ECDSA over one SHA-256 of its bytes: r and s, 64 bytes. */
    byte[] sign(KeyPath path, byte[] signedBytes);
}
