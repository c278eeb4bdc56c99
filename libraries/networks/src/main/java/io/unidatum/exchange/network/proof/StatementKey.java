package io.unidatum.exchange.network.proof;

import io.unidatum.exchange.network.keys.Bip32Key;
import io.unidatum.exchange.network.keys.MasterSeed;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.bouncycastle.util.BigIntegers;

/** The Ed25519 key that signs statements. It is derived from the vault's seed, so it needs no separate backup. */
public final class StatementKey {
    /** A hardened branch that no wallet uses: "PRF" in ASCII. */
    private static final int PURPOSE = 0x8050_5246;

    private final Ed25519PrivateKeyParameters secret;

    public StatementKey(final MasterSeed seed) {
        secret = new Ed25519PrivateKeyParameters(BigIntegers.asUnsignedByteArray(
                Ed25519.SECRET_KEY_SIZE, Bip32Key.master(seed).child(PURPOSE).secret()));
    }

    /** Returns the public key in hex. */
    public String publicKey() {
        return HexFormat.of().formatHex(secret.generatePublicKey().getEncoded());
    }

    /** The signature of the statement's text, in hex. */
    public String sign(final Statement statement) {
        final byte[] text = statement.text(publicKey()).getBytes(StandardCharsets.US_ASCII);
        final byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
        secret.sign(Ed25519.Algorithm.Ed25519, null, text, 0, text.length, signature, 0);
        return HexFormat.of().formatHex(signature);
    }
}
