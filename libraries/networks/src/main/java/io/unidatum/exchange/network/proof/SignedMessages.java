package io.unidatum.exchange.network.proof;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.unidatum.exchange.network.ethereum.EthereumAddress;
import io.unidatum.exchange.network.keys.Secp256k1;
import java.math.BigInteger;
import java.util.Base64;
import java.util.HexFormat;

/** Signs messages in the formats that wallets verify. The prefixes prevent their use as transaction signatures. */
public final class SignedMessages {
    private static final int ETHEREUM_HEADER = 27;
    private static final int NATIVE_SEGWIT_HEADER = 39;
    /** The maximum message length, which keeps Bitcoin's length prefix to a single byte. */
    private static final int MAX_LENGTH = 127;

    private SignedMessages() {}

    /** Signs an ASCII message as {@code personal_sign} does (EIP-191), and returns the signature in hex. */
    public static String ethereum(final BigInteger secret, final String message) {
        final String prefixed = "\031Ethereum Signed Message:\n" + message.length() + message;
        final Secp256k1.Signature signed =
                Secp256k1.signHash(secret, EthereumAddress.keccak(prefixed.getBytes(US_ASCII)));
        return "0x%064x%064x%02x".formatted(signed.r(), signed.s(), ETHEREUM_HEADER + signed.recovery());
    }

    /** Signs a short ASCII message for a P2WPKH address (BIP 137), and returns the signature in Base64. */
    public static String bitcoin(final BigInteger secret, final String message) {
        if (message.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("the message has more than " + MAX_LENGTH + " characters");
        }
        final String prefixed = "\030Bitcoin Signed Message:\n" + (char) message.length() + message;
        final Secp256k1.Signature signed =
                Secp256k1.signHash(secret, Secp256k1.sha256(Secp256k1.sha256(prefixed.getBytes(US_ASCII))));
        final String hex = "%02x%064x%064x".formatted(NATIVE_SEGWIT_HEADER + signed.recovery(), signed.r(), signed.s());
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex));
    }
}
