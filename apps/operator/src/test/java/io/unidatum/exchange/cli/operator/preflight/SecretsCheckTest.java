package io.unidatum.exchange.cli.operator.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.backup.BackupKey;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretsCheckTest {
    private final StringWriter printed = new StringWriter();
    private final Findings findings = new Findings(new PrintWriter(printed));
    private final SecretsCheck check = new SecretsCheck(findings);

    @TempDir
    private Path folder;

    @Test
    void shouldAcceptAKeyThatOnlyItsOwnerCanRead() throws IOException {
        final Path file = folder.resolve("node.key");
        final Ed25519Key key = Ed25519Key.generate();
        key.save(file);

        check.key(file, "NODE_KEY_FILE");
        check.others(folder);

        assertThat(printed.toString()).isEqualTo("OK      NODE_KEY_FILE: public key " + key.publicKeyHex() + "\n");
    }

    @Test
    void shouldExplainHowToProtectASecretThatOthersCanRead() throws IOException {
        final Path file = Files.writeString(folder.resolve("postgres.password"), "secret of the database");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        check.text(file, "POSTGRES_PASSWORD_FILE");

        assertThat(findings.failures()).isOne();
        assertThat(printed.toString()).contains("chmod 600 " + file).doesNotContain("secret of the database");
    }

    @Test
    void shouldFailForABackupKeyThatIsMissingOrHasNoConfirmedCopy() throws IOException {
        final Path file = folder.resolve("backup.key");
        check.backupKey(file);
        DurableFiles.replaceSecret(file, "a key");
        DurableFiles.replaceSecret(new BackupKey(file).confirmationFile(), "the hash of another key");

        check.backupKey(file);
        check.others(folder);

        assertThat(printed.toString()).contains("there is no file", "exchange backup-key --confirm");
        assertThat(findings.failures()).isEqualTo(2);
        assertThat(findings.warnings()).isZero();
    }

    @Test
    void shouldNameSecretsThatDoNotBelongOnThisHost() throws IOException {
        Ed25519Key.generate().save(folder.resolve("operator.key"));
        Ed25519Key.generate().save(folder.resolve("gateway.key"));

        check.text(folder.resolve("custody.seed"), "CUSTODY_SEED_FILE");
        check.others(folder);

        assertThat(printed.toString())
                .contains("FAILED  CUSTODY_SEED_FILE: there is no file")
                .contains("FAILED  operator.key")
                .contains("BEWARE  gateway.key");
        assertThat(findings.failures()).isEqualTo(2);
        assertThat(findings.warnings()).isOne();
    }
}
