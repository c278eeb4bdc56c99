package io.unidatum.exchange.network.keys;

import java.math.BigInteger;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.util.BigIntegers;

/** A BIP 32 extended private key. Immutable; {@link #toString} does not reveal it. */
public final class Bip32Key {
    private final Bip32Node node;
    private final BigInteger secret;

    private Bip32Key(final BigInteger secret, final Bip32Node node) {
        this.secret = secret;
        this.node = node;
    }

    public static Bip32Key master(final MasterSeed seed) {
        final Bip32Node.Halves halves = Bip32Node.ofSeed(seed.bytes());
        final BigInteger secret = valid(halves.left());
        return new Bip32Key(secret, Bip32Node.master(Secp256k1.point(secret), halves.right()));
    }

    /** A child key; hardened if the top bit of its number is set. */
    public Bip32Key child(final int number) {
        final byte[] data = node.childData(number);
        if (number < 0) {
            data[0] = 0;
            BigIntegers.asUnsignedByteArray(secret, data, 1, Secp256k1.SCALAR_LENGTH);
        }
        final Bip32Node.Halves halves = node.derive(data);
        final BigInteger child = valid(halves.left().add(secret).mod(Secp256k1.order()));
        final ECPoint point = Secp256k1.point(child);
        return new Bip32Key(child, node.child(number, point, halves.right()));
    }

    /** Derives the descendant key at the given path, relative to this key. */
    public Bip32Key descend(final int... numbers) {
        Bip32Key key = this;
        for (final int number : numbers) {
            key = key.child(number);
        }
        return key;
    }

    public BigInteger secret() {
        return secret;
    }

    /** Returns the extended public key, from which non-hardened child public keys can be derived. */
    public Bip32PublicKey publicKey() {
        return new Bip32PublicKey(node);
    }

    @Override
    public String toString() {
        return "Bip32Key{secret}";
    }

    private static BigInteger valid(final BigInteger secret) {
        if (secret.signum() == 0 || secret.compareTo(Secp256k1.order()) >= 0) {
            throw new IllegalStateException("the derived key is invalid (probability 2^-127)");
        }
        return secret;
    }
}
