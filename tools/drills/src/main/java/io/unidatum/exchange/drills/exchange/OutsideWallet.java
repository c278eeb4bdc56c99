package io.unidatum.exchange.drills.exchange;

import io.unidatum.exchange.runtime.Sha256;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import org.bouncycastle.crypto.digests.RIPEMD160Digest;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.PlainDSAEncoding;

/** A new external DeCoin wallet that can sign a single transfer. */
final class OutsideWallet {
    private static final ECDomainParameters CURVE = new ECDomainParameters(CustomNamedCurves.getByName("secp256k1"));

    /**
     * The canonical JSON that is signed. In the request body, the {@code type} field is named {@code transaction_type}.
     */
    private static final String SIGNED = """
            {"amount": %d, "metadata": {"fee": 0}, "nonce": 1, "recipient": "%s", "sender": "%s", "timestamp": %d, \
            "type": "standard"}""";

    private final BigInteger secret = new BigInteger(CURVE.getN().bitLength() - 1, new SecureRandom()).setBit(0);
    private final byte[] publicKey = publicKey(secret);

    String address() {
        final RIPEMD160Digest digest = new RIPEMD160Digest();
        final byte[] sha = Sha256.of(publicKey);
        final byte[] hash = new byte[digest.getDigestSize()];
        digest.update(sha, 0, sha.length);
        digest.doFinal(hash, 0);
        return "DEC" + HexFormat.of().formatHex(hash);
    }

    /** The body for {@code POST /transaction}; the amount is in base units. */
    String transfer(final String recipient, final long amount, final long timestamp) {
        final String text = SIGNED.formatted(amount, recipient, address(), timestamp);
        final byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        final DSADigestSigner signer =
                new DSADigestSigner(new ECDSASigner(), new SHA256Digest(), PlainDSAEncoding.INSTANCE);
        signer.init(true, new ECPrivateKeyParameters(secret, CURVE));
        signer.update(bytes, 0, bytes.length);
        final HexFormat hex = HexFormat.of();
        return text.replace(
                "\"type\"",
                "\"public_key\": \"%s\", \"signature\": \"%s\", \"transaction_type\""
                        .formatted(hex.formatHex(publicKey), hex.formatHex(signer.generateSignature())));
    }

    /** Returns the public key's x and y coordinates, without the leading format byte. */
    private static byte[] publicKey(final BigInteger secret) {
        final byte[] point = CURVE.getG().multiply(secret).getEncoded(false);
        return Arrays.copyOfRange(point, 1, point.length);
    }
}
