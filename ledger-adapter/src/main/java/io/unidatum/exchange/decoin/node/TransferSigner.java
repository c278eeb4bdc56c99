package io.unidatum.exchange.decoin.node;

import io.unidatum.exchange.network.keys.Bip32Key;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.network.keys.Secp256k1;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Signs the wallets' transfers with keys from master seeds. No other part of settlement sees a key. Thread safe. */
public final class TransferSigner {
    /** The master keys: the current seed's first, then those of retired seeds. */
    private final List<Bip32Key> masters;

    private final Map<KeyPath, Key> keys = new ConcurrentHashMap<>();

    /**
     * A private key with its public key. The public key is cached because deriving it costs as much as a signature, and
     * each transfer needs it twice.
     */
    private static final class Key {
        private final BigInteger secret;
        private final byte[] publicKey;

        Key(final BigInteger secret) {
            this.secret = secret;
            publicKey = Secp256k1.publicKey(secret);
        }
    }

    public TransferSigner(final MasterSeed seed) {
        this(seed, List.of());
    }

    public TransferSigner(final MasterSeed seed, final List<MasterSeed> oldSeeds) {
        masters = Stream.concat(Stream.of(seed), oldSeeds.stream())
                .map(each -> Bip32Key.master(each))
                .toList();
    }

    /** Returns the number of retired seeds for which the signer still has keys. */
    public int oldSeeds() {
        return masters.size() - 1;
    }

    /** The public key of a wallet: x and y, 64 bytes. */
    public byte[] publicKey(final KeyPath path) {
        return key(path).publicKey.clone();
    }

    /** Signs the single SHA-256 hash of the bytes with ECDSA, and returns r and s as 64 bytes. */
    public byte[] sign(final KeyPath path, final byte[] signedBytes) {
        return Secp256k1.sign(key(path).secret, signedBytes);
    }

    private Key key(final KeyPath path) {
        return keys.computeIfAbsent(
                path,
                absent -> new Key(
                        masters.get(path.oldSeed()).descend(path.childNumbers()).secret()));
    }
}
