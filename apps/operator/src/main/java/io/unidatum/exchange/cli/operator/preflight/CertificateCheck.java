package io.unidatum.exchange.cli.operator.preflight;

import io.unidatum.exchange.gateway.settings.CertifiedKey;
import io.vertx.core.Vertx;
import io.vertx.core.net.PemKeyCertOptions;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Checks that a certificate is valid, matches its key and does not expire soon. It loads the files as the gateway does.
 */
record CertificateCheck(Findings findings, Instant now) {
    private static final Duration EXPIRY_WARNING = Duration.ofDays(21);

    void run(final String setting, final Path certificate, final Path key) {
        final Vertx vertx = Vertx.vertx();
        try {
            final CertifiedKey pair = CertifiedKey.load(
                    vertx,
                    new PemKeyCertOptions().addCertPath(certificate.toString()).addKeyPath(key.toString()));
            if (!pair.matches()) {
                findings.fail(
                        setting,
                        "the key in " + key + " does not belong to the certificate: use the one it was made with");
                return;
            }
            time(setting, pair.certificate());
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
}
