package io.unidatum.exchange.network.keys;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.bouncycastle.crypto.digests.SHA512Digest;
import org.bouncycastle.crypto.macs.HMac;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.math.ec.ECPoint;

/**
 * The part of a BIP 32 key that private and public keys share: its position, curve point and chain code.
 *
 * @param depth below the master key.
 * @param parent first 4 bytes of the parent's hash.
 * @param number as a child of its parent; hardened if its top bit is set.
 */
record Bip32Node(int depth, int parent, int number, ECPoint point, byte[] chainCode) {
    private static final byte[] SEED_KEY = "Bitcoin seed".getBytes(StandardCharsets.US_ASCII);
    private static final int HALF = 32;

    /**
     * The two halves of a derivation's HMAC. The left half is the master key, or a child key's offset from its parent.
     * The right half is the chain code.
     */
    record Halves(BigInteger left, byte[] right) {}

    static Halves ofSeed(final byte[] seed) {
        return hmac(SEED_KEY, seed);
    }

    static Bip32Node master(final ECPoint point, final byte[] chainCode) {
        return new Bip32Node(0, 0, 0, point, chainCode);
    }

    /** Returns the HMAC input for a non-hardened child: the public key and the child number. */
    byte[] childData(final int child) {
        return ByteBuffer.allocate(1 + HALF + Integer.BYTES)
                .put(point.getEncoded(true))
                .putInt(child)
                .array();
    }

    Halves derive(final byte[] data) {
        final Halves halves = hmac(chainCode, data);
        if (halves.left().compareTo(Secp256k1.order()) >= 0) {
            throw new IllegalStateException("the derived key is invalid (probability 2^-127)");
        }
        return halves;
    }

    Bip32Node child(final int child, final ECPoint childPoint, final byte[] childChainCode) {
        final byte[] hash = Secp256k1.hash160(point.getEncoded(true));
        return new Bip32Node(depth + 1, ByteBuffer.wrap(hash).getInt(), child, childPoint, childChainCode);
    }

    private static Halves hmac(final byte[] key, final byte[] data) {
        final HMac mac = new HMac(new SHA512Digest());
        mac.init(new KeyParameter(key));
        mac.update(data, 0, data.length);
        final byte[] out = new byte[mac.getMacSize()];
        mac.doFinal(out, 0);
        return new Halves(new BigInteger(1, Arrays.copyOf(out, HALF)), Arrays.copyOfRange(out, HALF, out.length));
    }
}
