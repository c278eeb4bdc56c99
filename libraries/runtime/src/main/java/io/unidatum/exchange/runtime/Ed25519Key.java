package io.unidatum.exchange.runtime;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Properties;

/**
 * An Ed25519 key pair that identifies a gateway, an adapter or an operator to the cluster, kept in a file that only its
 * owner can read. Immutable; signing is safe from any thread. Never prints the private key.
 */
public final class Ed25519Key {
    private static final String ALGORITHM = "Ed25519";
    private static final byte[] X509_PREFIX = HexFormat.of().parseHex("302a300506032b6570032100");
    private static final int PUBLIC_LENGTH = 32;

    private final PrivateKey privateKey;
    private final byte[] publicKey;

    private Ed25519Key(final PrivateKey privateKey, final byte[] publicKey) {
        this.privateKey = privateKey;
        this.publicKey = publicKey;
    }

    public static Ed25519Key generate() {
        try {
            final KeyPair pair = KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair();
            return new Ed25519Key(pair.getPrivate(), rawPublicKey(pair.getPublic()));
        } catch (final GeneralSecurityException ex) {
            throw new IllegalStateException("this JDK has no Ed25519", ex);
        }
    }

    /**
     * Loads a key pair that {@link #save} wrote.
     *
     * @throws IOException if the file cannot be read or does not contain a matching key pair.
     */
    public static Ed25519Key load(final Path file) throws IOException {
        final Properties properties = new Properties();
        properties.load(new StringReader(TextFile.read(file)));
        try {
            final byte[] pkcs8 = HexFormat.of().parseHex(properties.getProperty("private", ""));
            final byte[] raw = HexFormat.of().parseHex(properties.getProperty("public", ""));
            final PrivateKey privateKey =
                    KeyFactory.getInstance(ALGORITHM).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            final Ed25519Key key = new Ed25519Key(privateKey, raw);
            final byte[] probe = {1, 2, 3};
            if (!verify(raw, probe, key.sign(probe))) {
                throw new IOException("the private and public key in " + file + " do not match");
            }
            return key;
        } catch (final GeneralSecurityException | IllegalArgumentException ex) {
            throw new IOException("there is no Ed25519 key in " + file + ": create one with 'exchange keygen'", ex);
        }
    }

    /**
     * Loads the key pair from a file, or generates and saves one if the file does not exist.
     *
     * @throws IOException if the file cannot be read or written.
     */
    public static Ed25519Key loadOrCreate(final Path file) throws IOException {
        if (Files.exists(file)) {
            return load(file);
        }
        final Ed25519Key key = generate();
        key.save(file);
        return key;
    }

    /**
     * Saves the key pair so that only the owner can read it. The file is written atomically and durably.
     *
     * @param file to write; its folder is created.
     * @throws IOException if it cannot be written.
     */
    public void save(final Path file) throws IOException {
        final HexFormat hex = HexFormat.of();
        DurableFiles.replaceSecret(
                file,
                "# Ed25519 key of the exchange. Keep it secret.\nprivate=" + hex.formatHex(privateKey.getEncoded())
                        + "\npublic=" + hex.formatHex(publicKey) + "\n");
    }

    /** Returns a copy of the raw 32-byte public key. */
    public byte[] publicKey() {
        return publicKey.clone();
    }

    /** The public key in hex, 64 lower-case digits. */
    public String publicKeyHex() {
        return HexFormat.of().formatHex(publicKey);
    }

    /** Returns the 64-byte signature of a message. */
    public byte[] sign(final byte[] message) {
        try {
            final Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(privateKey);
            signature.update(message);
            return signature.sign();
        } catch (final GeneralSecurityException ex) {
            throw new IllegalStateException("signing with an Ed25519 key failed", ex);
        }
    }

    /** Verifies a signature against a raw 32-byte public key. Returns false for malformed input. */
    public static boolean verify(final byte[] rawPublicKey, final byte[] message, final byte[] signatureBytes) {
        if (rawPublicKey.length != PUBLIC_LENGTH) {
            return false;
        }
        try {
            final byte[] encoded = Arrays.copyOf(X509_PREFIX, X509_PREFIX.length + PUBLIC_LENGTH);
            System.arraycopy(rawPublicKey, 0, encoded, X509_PREFIX.length, PUBLIC_LENGTH);
            final PublicKey key = KeyFactory.getInstance(ALGORITHM).generatePublic(new X509EncodedKeySpec(encoded));
            final Signature signature = Signature.getInstance(ALGORITHM);
            signature.initVerify(key);
            signature.update(message);
            return signature.verify(signatureBytes);
        } catch (final GeneralSecurityException ex) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "Ed25519Key{" + publicKeyHex() + "}";
    }

    private static byte[] rawPublicKey(final PublicKey key) {
        final byte[] encoded = key.getEncoded();
        return Arrays.copyOfRange(encoded, encoded.length - PUBLIC_LENGTH, encoded.length);
    }
}
