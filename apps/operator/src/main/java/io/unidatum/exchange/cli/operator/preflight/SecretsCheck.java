package io.unidatum.exchange.cli.operator.preflight;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.backup.BackupKey;
import io.unidatum.exchange.cli.settings.KeyFile;
import io.unidatum.exchange.cli.settings.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that the required secrets exist and are readable only by their owner, and that no others are present. */
final class SecretsCheck {
    private static final Set<PosixFilePermission> OWNER =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private final Findings findings;
    private final Set<Path> needed = new HashSet<>();

    SecretsCheck(final Findings findings) {
        this.findings = findings;
    }

    /** Checks an Ed25519 key. */
    void key(final Path file, final String setting) {
        if (isProtected(file, setting)) {
            try {
                findings.ok(setting, "public key " + KeyFile.load(file, setting).publicKeyHex());
            } catch (final UserError ex) {
                findings.fail(setting, ex.getMessage());
            }
        }
    }

    /** Checks a password, seed or shared secret. */
    void text(final Path file, final String setting) {
        if (isProtected(file, setting)) {
            try {
                SecretFile.read(file, setting);
                findings.ok(setting, file.toString());
            } catch (final UserError ex) {
                findings.fail(setting, ex.getMessage());
            }
        }
    }

    /** Checks the key of the backups, and that the operator has confirmed a copy of it. */
    void backupKey(final Path file) {
        final String setting = "BACKUP_KEY_FILE";
        final BackupKey key = new BackupKey(file);
        expect(key.confirmationFile());
        if (isProtected(file, setting)) {
            try {
                key.missingConfirmation(SecretFile.read(file, setting).orElseThrow())
                        .ifPresentOrElse(
                                step -> findings.fail(setting, step),
                                () -> findings.ok(setting, "a copy of " + file + " is confirmed"));
            } catch (final UserError ex) {
                findings.fail(setting, ex.getMessage());
            }
        }
    }

    /** Marks a file in the secrets folder, such as a certificate, as expected. */
    void expect(final Path file) {
        needed.add(file);
    }

    /** Reports every file in the folder that no local process needs. Call this after the other checks. */
    void others(final Path folder) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> files = Files.list(folder)) {
            files.filter(file -> !needed.contains(file)).sorted().forEach(file -> {
                final String what = file.getFileName().toString();
                final String advice =
                        file + " is not needed here, and anyone who breaks into this host would get it. If other"
                                + " processes run here, name them too. Otherwise keep a copy elsewhere, and remove it";
                if (what.equals("operator.key")) {
                    findings.fail(what, advice);
                } else {
                    findings.warn(what, advice);
                }
            });
        } catch (final IOException ex) {
            findings.fail("secrets", folder + " cannot be read by this user");
        }
    }

    private boolean isProtected(final Path file, final String setting) {
        needed.add(file);
        if (!Files.exists(file)) {
            findings.fail(
                    setting,
                    "there is no file " + file + ": 'exchange manual security#secrets' says where it comes from");
            return false;
        }
        if (!Files.isReadable(file)) {
            findings.fail(setting, file + " cannot be read by this user: it must own it");
            return false;
        }
        try {
            if (!OWNER.containsAll(Files.getPosixFilePermissions(file))) {
                findings.fail(setting, "others can read " + file + ": chmod 600 " + file);
                return false;
            }
        } catch (final IOException | UnsupportedOperationException ex) {
            findings.warn(setting, "this file system does not say who can read " + file);
        }
        return true;
    }
}
