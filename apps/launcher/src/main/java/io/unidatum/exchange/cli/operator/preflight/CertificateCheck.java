package io.unidatum.exchange.cli.operator.preflight;

import io.vertx.core.Vertx;
import io.vertx.core.net.PemKeyCertOptions;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.X509KeyManager;

/**
 * Checks that a certificate is valid, matches its key and does not expire soon. It loads the files as the gateway does.
 */
record CertificateCheck(Findings findings, Instant now) {
    private static final Duration EXPIRY_WARNING = Duration.ofDays(21);
    private static final int CHALLENGE = 32;

    void run(final String setting, final Path certificate, final Path key) {
        final Vertx vertx = Vertx.vertx();
        try {
            final X509KeyManager manager = manager(new PemKeyCertOptions()
                    .addCertPath(certificate.toString())
                    .addKeyPath(key.toString())
                    .getKeyManagerFactory(vertx)
                    .getKeyManagers());
            final String alias = alias(manager);
            final X509Certificate first = manager.getCertificateChain(alias)[0];
            if (!matchesKey(first, manager.getPrivateKey(alias))) {
                findings.fail(
                        setting,
                        "the key in " + key + " does not belong to the certificate: use the one it was made with");
                return;
            }
            time(setting, first);
        } catch (final Exception ex) {
            findings.fail(setting, certificate + " and " + key + " cannot be used: " + ex.getMessage());
        } finally {
            vertx.close();
        }
    }

    private void time(final String setting, final X509Certificate certificate) throws GeneralSecurityException {
        final Instant end = certificate.getNotAfter().toInstant();
        final String names = "for " + names(certificate) + ", valid until " + end;
        if (now.isAfter(end) || now.isBefore(certificate.getNotBefore().toInstant())) {
            findings.fail(setting, "the certificate is not valid now: " + names + ": renew it");
        } else if (now.plus(EXPIRY_WARNING).isAfter(end)) {
            findings.warn(setting, names + ": renew it");
        } else {
            findings.ok(setting, names);
        }
    }

    private static String names(final X509Certificate certificate) throws GeneralSecurityException {
        final Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        return names == null
                ? certificate.getSubjectX500Principal().getName()
                : names.stream().map(name -> name.get(1).toString()).collect(Collectors.joining(", "));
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

    private static boolean matchesKey(final X509Certificate certificate, final PrivateKey key)
            throws GeneralSecurityException {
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
