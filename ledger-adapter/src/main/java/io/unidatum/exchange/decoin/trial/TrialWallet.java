package io.unidatum.exchange.decoin.trial;

import io.unidatum.exchange.decoin.node.DecoinAddress;
import io.unidatum.exchange.decoin.node.KeyPath;
import io.unidatum.exchange.decoin.node.Transfer;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.network.keys.MasterSeed;
import java.security.SecureRandom;
import java.util.Map;
import java.util.TreeMap;

/** A wallet with a random throwaway key. */
final class TrialWallet {
    private static final int SEED_BYTES = 32;
    private static final KeyPath PATH = new KeyPath(KeyPath.Branch.CUSTODY, 0);

    private final TransferSigner signer;
    private final byte[] publicKey;

    TrialWallet() {
        final byte[] seed = new byte[SEED_BYTES];
        new SecureRandom().nextBytes(seed);
        signer = new TransferSigner(MasterSeed.of(seed));
        publicKey = signer.publicKey(PATH);
    }

    String address() {
        return DecoinAddress.of(publicKey);
    }

    Transfer transfer(final String recipient, final long amount, final long nonce) {
        return new Transfer(address(), recipient, amount, metadata(), nonce, System.currentTimeMillis() / 1_000);
    }

    /** Builds an unsigned transfer that mints coins for this wallet. */
    Transfer minted(final long amount, final long nonce) {
        return new Transfer(Transfer.SYSTEM, address(), amount, metadata(), nonce, System.currentTimeMillis() / 1_000);
    }

    String signed(final Transfer transfer) {
        return transfer.signedBody(publicKey, signer.sign(PATH, transfer.signedBytes()));
    }

    private static TreeMap<String, Object> metadata() {
        return new TreeMap<>(Map.of("fee", 0L, "note", "exchange test-decoin"));
    }
}
