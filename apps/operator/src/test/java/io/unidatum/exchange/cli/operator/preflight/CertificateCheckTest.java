package io.unidatum.exchange.cli.operator.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class CertificateCheckTest {
    private static final char[] PASSWORD = "only for this test".toCharArray();
    private static final int DAYS = 90;

    @TempDir
    private static Path folder;

    private final StringWriter printed = new StringWriter();
    private final Findings findings = new Findings(new PrintWriter(printed));

    @BeforeAll
    static void makeCertificates() throws Exception {
        make("one", "EC");
        make("other", "RSA");
    }

    @Test
    void shouldAcceptACertificateWithItsKey() {
        check(Instant.now(), "one", "one");
        check(Instant.now(), "other", "other");

        assertThat(findings.failures() + findings.warnings()).isZero();
        assertThat(printed.toString()).contains("OK      TLS_CERT_FILE: for one.example, valid until ");
    }

    @Test
    void shouldWarnBeforeAndAfterExpiry() {
        check(Instant.now().plus(Duration.ofDays(DAYS - 10)), "one", "one");
        assertThat(printed.toString()).startsWith("BEWARE").contains("renew it");

        check(Instant.now().plus(Duration.ofDays(DAYS + 1)), "one", "one");
        assertThat(findings.failures()).isOne();
    }

    @Test
    void shouldFindAKeyOfAnotherCertificate() {
        check(Instant.now(), "one", "other");

        assertThat(findings.failures()).isOne();
    }

    @Test
    void shouldNameAFileThatIsNotACertificate() throws IOException {
        Files.writeString(folder.resolve("empty.pem"), "\n");
        Files.writeString(folder.resolve("empty.key"), "\n");

        check(Instant.now(), "empty", "empty");

        assertThat(findings.failures()).isOne();
        assertThat(printed.toString()).contains(folder.resolve("empty.pem") + " and ");
    }

    private void check(final Instant now, final String certificate, final String key) {
        new CertificateCheck(findings, now)
                .run("TLS_CERT_FILE", folder.resolve(certificate + ".pem"), folder.resolve(key + ".key"));
    }

    private static void make(final String name, final String algorithm)
            throws IOException, InterruptedException, GeneralSecurityException {
        final Path store = folder.resolve(name + ".p12");
        final Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        "-J-XX:+UseSerialGC",
                        // The password protects nothing, and stretching it would take most of the time.
                        "-J-Dkeystore.pkcs12.keyPbeIterationCount=1",
                        "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
                        "-J-Dkeystore.pkcs12.macIterationCount=1",
                        "-genkeypair",
                        "-keyalg",
                        algorithm,
                        "-dname",
                        "CN=" + name,
                        "-ext",
                        "san=dns:" + name + ".example",
                        "-validity",
                        Integer.toString(DAYS),
                        "-alias",
                        name,
                        "-storetype",
                        "PKCS12",
                        "-storepass",
                        new String(PASSWORD),
                        "-keystore",
                        store.toString())
                .start();
        assertThat(keytool.waitFor()).isZero();
        final KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            keys.load(in, PASSWORD);
        }
        pem(name + ".pem", "CERTIFICATE", keys.getCertificate(name).getEncoded());
        pem(name + ".key", "PRIVATE KEY", keys.getKey(name, PASSWORD).getEncoded());
    }

    private static void pem(final String file, final String type, final byte[] bytes) throws IOException {
        Files.writeString(
                folder.resolve(file),
                "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(bytes) + "\n-----END " + type
                        + "-----\n");
    }
}
