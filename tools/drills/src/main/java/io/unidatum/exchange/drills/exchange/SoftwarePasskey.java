package io.unidatum.exchange.drills.exchange;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.HexFormat;

/** A software WebAuthn authenticator that creates user-verified passkeys. */
public final class SoftwarePasskey {
    /** The flags for user present, user verified, and credential data included. */
    private static final byte FLAGS = 0x45;

    private static final int COORDINATE = 32;

    private SoftwarePasskey() {}

    /**
     * Creates a passkey.
     *
     * @param options the exchange's creation options.
     * @param origin the page's origin.
     * @return the credential as JSON, with single quotes.
     */
    public static String make(final JsonNode options, final String origin) {
        final Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        final String client = "{\"type\":\"webauthn.create\",\"challenge\":\""
                + options.path("challenge").asText() + "\",\"origin\":\"" + origin + "\",\"crossOrigin\":false}";
        final byte[] id = "a passkey of test".getBytes(StandardCharsets.US_ASCII);
        final String name = encoder.encodeToString(id);
        return "{'id':'" + name + "','rawId':'" + name + "','type':'public-key','clientExtensionResults':{},"
                + "'response':{'clientDataJSON':'" + encoder.encodeToString(client.getBytes(StandardCharsets.UTF_8))
                + "','attestationObject':'"
                + encoder.encodeToString(attestation(options.at("/rp/id").asText(), id))
                + "','transports':['internal']}}";
    }

    private static byte[] attestation(final String site, final byte[] id) {
        final ByteArrayOutputStream data = new ByteArrayOutputStream();
        try {
            data.writeBytes(MessageDigest.getInstance("SHA-256").digest(site.getBytes(StandardCharsets.UTF_8)));
            data.write(FLAGS);
            data.writeBytes(new byte[4 + 16]);
            data.writeBytes(ByteBuffer.allocate(2).putShort((short) id.length).array());
            data.writeBytes(id);
            final KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            final ECPublicKey key = (ECPublicKey) generator.generateKeyPair().getPublic();
            // The start of a COSE key for ES256 on the P-256 curve.
            data.writeBytes(HexFormat.of().parseHex("a5010203262001215820"));
            data.writeBytes(coordinate(key.getW().getAffineX()));
            data.writeBytes(HexFormat.of().parseHex("225820"));
            data.writeBytes(coordinate(key.getW().getAffineY()));
        } catch (final GeneralSecurityException ex) {
            throw new IllegalStateException(ex);
        }
        final ByteArrayOutputStream object = new ByteArrayOutputStream();
        // The start of the CBOR attestation object: fmt is "none", attStmt is empty, and authData follows.
        object.writeBytes(HexFormat.of().parseHex("a363666d74646e6f6e656761747453746d74a0686175746844617461"));
        object.write(0x58);
        object.write(data.size());
        object.writeBytes(data.toByteArray());
        return object.toByteArray();
    }

    private static byte[] coordinate(final BigInteger value) {
        final byte[] bytes = value.toByteArray();
        final byte[] fixed = new byte[COORDINATE];
        final int length = Math.min(bytes.length, COORDINATE);
        System.arraycopy(bytes, bytes.length - length, fixed, COORDINATE - length, length);
        return fixed;
    }
}
