package io.unidatum.exchange.devnet;

import io.unidatum.exchange.runtime.Sha256;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HexFormat;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.digests.RIPEMD160Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;

/** Address derivation and signature verification, using Bouncy Castle for the curve arithmetic. */
final class Secp256k1 {
    private static final X9ECParameters CURVE = CustomNamedCurves.getByName("secp256k1");
    private static final ECDomainParameters DOMAIN =
            new ECDomainParameters(CURVE.getCurve(), CURVE.getG(), CURVE.getN(), CURVE.getH());
    private static final int KEY_LENGTH = 64;
    private static final int HALF = 32;
    private static final byte UNCOMPRESSED = 4;

    private Secp256k1() {}

    /** Derives the address ({@code DEC} and 40 hex digits) from a 64-byte public key (x and y). */
    static String address(final byte[] publicKey) {
        final RIPEMD160Digest ripemd = new RIPEMD160Digest();
        final byte[] sha = Sha256.of(publicKey);
        ripemd.update(sha, 0, sha.length);
        final byte[] hash = new byte[ripemd.getDigestSize()];
        ripemd.doFinal(hash, 0);
        return "DEC" + HexFormat.of().formatHex(hash);
    }

    /**
     * Verifies an ECDSA signature. Returns false for malformed input.
     *
     * @param publicKey the x and y coordinates, 64 bytes in total.
     * @param message the signed message, which is hashed once with SHA-256.
     * @param signature the r and s values, 64 bytes in total.
     */
    static boolean verify(final byte[] publicKey, final byte[] message, final byte[] signature) {
        if (publicKey.length != KEY_LENGTH || signature.length != KEY_LENGTH) {
            return false;
        }
        final byte[] point = new byte[KEY_LENGTH + 1];
        point[0] = UNCOMPRESSED;
        System.arraycopy(publicKey, 0, point, 1, KEY_LENGTH);
        try {
            final ECDSASigner signer = new ECDSASigner();
            signer.init(false, new ECPublicKeyParameters(CURVE.getCurve().decodePoint(point), DOMAIN));
            return signer.verifySignature(
                    Sha256.of(message),
                    new BigInteger(1, Arrays.copyOfRange(signature, 0, HALF)),
                    new BigInteger(1, Arrays.copyOfRange(signature, HALF, KEY_LENGTH)));
        } catch (final IllegalArgumentException ex) {
            return false;
        }
    }

    static String sha256Hex(final byte[] bytes) {
        return HexFormat.of().formatHex(Sha256.of(bytes));
    }
}
