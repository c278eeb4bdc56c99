package io.unidatum.exchange.network.keys;

import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.digests.RIPEMD160Digest;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.util.BigIntegers;

/** Public keys and deterministic signatures (RFC 6979) on secp256k1, using Bouncy Castle. Thread safe. */
public final class Secp256k1 {
    /** The length of a scalar or a coordinate, in bytes. */
    static final int SCALAR_LENGTH = 32;

    private static final X9ECParameters CURVE = CustomNamedCurves.getByName("secp256k1");
    private static final ECDomainParameters DOMAIN =
            new ECDomainParameters(CURVE.getCurve(), CURVE.getG(), CURVE.getN(), CURVE.getH());

    private Secp256k1() {}

    static BigInteger order() {
        return DOMAIN.getN();
    }

    /** Returns the public key's x and y coordinates, 64 bytes in total. */
    public static byte[] publicKey(final BigInteger secret) {
        return coordinates(point(secret));
    }

    /** Signs the single SHA-256 hash of a message, and returns r and s as 64 bytes. */
    public static byte[] sign(final BigInteger secret, final byte[] message) {
        final ECDSASigner signer = new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest()));
        signer.init(true, new ECPrivateKeyParameters(secret, DOMAIN));
        final BigInteger[] rs = signer.generateSignature(sha256(message));
        final byte[] signature = new byte[2 * SCALAR_LENGTH];
        BigIntegers.asUnsignedByteArray(rs[0], signature, 0, SCALAR_LENGTH);
        BigIntegers.asUnsignedByteArray(rs[1], signature, SCALAR_LENGTH, SCALAR_LENGTH);
        return signature;
    }

    /** A recoverable signature. {@code recovery} is the parity of the y coordinate of the point that gave r. */
    public record Signature(BigInteger r, BigInteger s, int recovery) {}

    /** Signs a 32-byte hash. The signature has the low s value that networks require to prevent malleability. */
    public static Signature signHash(final BigInteger secret, final byte[] hash) {
        final ECDSASigner signer = new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest()));
        signer.init(true, new ECPrivateKeyParameters(secret, DOMAIN));
        final BigInteger[] rs = signer.generateSignature(hash);
        final BigInteger s = rs[1].min(order().subtract(rs[1]));
        final ECPoint key = point(secret);
        for (int recovery = 0; recovery < 2; recovery++) {
            if (key.equals(recover(rs[0], s, recovery, hash))) {
                return new Signature(rs[0], s, recovery);
            }
        }
        throw new IllegalStateException("the signature is not recoverable (probability 2^-127)");
    }

    private static ECPoint recover(final BigInteger r, final BigInteger s, final int recovery, final byte[] hash) {
        final byte[] encoded = new byte[SCALAR_LENGTH + 1];
        encoded[0] = (byte) (2 + recovery);
        BigIntegers.asUnsignedByteArray(r, encoded, 1, SCALAR_LENGTH);
        final BigInteger inverse = r.modInverse(order());
        final BigInteger e = new BigInteger(1, hash);
        return decode(encoded)
                .multiply(s.multiply(inverse).mod(order()))
                .subtract(point(e.multiply(inverse).mod(order())))
                .normalize();
    }

    /** The compressed public key of a secret, 33 bytes. */
    public static byte[] compressedPublicKey(final BigInteger secret) {
        return point(secret).getEncoded(true);
    }

    /** Returns RIPEMD-160 of SHA-256, the public key hash used in addresses. */
    public static byte[] hash160(final byte[] bytes) {
        final byte[] sha = sha256(bytes);
        final RIPEMD160Digest ripemd = new RIPEMD160Digest();
        ripemd.update(sha, 0, sha.length);
        final byte[] hash = new byte[ripemd.getDigestSize()];
        ripemd.doFinal(hash, 0);
        return hash;
    }

    public static byte[] sha256(final byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (final NoSuchAlgorithmException ex) {
            throw new IllegalStateException("this JDK has no SHA-256", ex);
        }
    }

    static ECPoint point(final BigInteger secret) {
        return new FixedPointCombMultiplier().multiply(DOMAIN.getG(), secret).normalize();
    }

    /**
     * Reads a compressed point.
     *
     * @throws IllegalArgumentException if the bytes are not a point on the curve.
     */
    static ECPoint decode(final byte[] compressed) {
        return CURVE.getCurve().decodePoint(compressed);
    }

    static byte[] coordinates(final ECPoint point) {
        final byte[] encoded = point.getEncoded(false);
        return Arrays.copyOfRange(encoded, 1, encoded.length);
    }
}
