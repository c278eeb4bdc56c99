package io.unidatum.exchange.gateway.settings;

import io.vertx.core.Vertx;
import io.vertx.core.net.PemKeyCertOptions;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.X509KeyManager;

/** A server's certificate and private key. Immutable. */
public final class CertifiedKey {
    private static final int CHALLENGE = 32;

    private final X509Certificate certificate;
    private final PrivateKey key;

    private CertifiedKey(final X509Certificate certificate, final PrivateKey key) {
        this.certificate = certificate;
        this.key = key;
    }

    /** Parses a certificate and a key as a server does. This may block. */
    public static CertifiedKey load(final Vertx vertx, final PemKeyCertOptions pem) throws Exception {
        final X509KeyManager manager = manager(pem.getKeyManagerFactory(vertx).getKeyManagers());
        final String alias = alias(manager);
        return new CertifiedKey(manager.getCertificateChain(alias)[0], manager.getPrivateKey(alias));
    }

    public X509Certificate certificate() {
        return certificate;
    }

    private static X509KeyManager manager(final KeyManager... managers) {
        for (final KeyManager manager : managers) {
            if (manager instanceof X509KeyManager found) {
                return found;
            }
        }
        throw new IllegalStateException("no X.509 certificate");
    }

    private static String alias(final X509KeyManager manager) {
        for (final String type : List.of("RSA", "EC", "EdDSA", "DSA")) {
            final String[] aliases = manager.getServerAliases(type, null);
            if (aliases != null && aliases.length > 0) {
                return aliases[0];
            }
        }
        throw new IllegalStateException("no certificate for a server");
    }

    /** Returns whether the key belongs to the certificate. A server starts without that, but every handshake fails. */
    public boolean matches() throws GeneralSecurityException {
        if (!certificate.getPublicKey().getAlgorithm().equals(key.getAlgorithm())) {
            return false;
        }
        final String algorithm =
                switch (key.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> key.getAlgorithm();
                };
        final byte[] challenge = new byte[CHALLENGE];
        new SecureRandom().nextBytes(challenge);
        final Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update(challenge);
        final byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(challenge);
        return signature.verify(signed);
    }
}
