package io.unidatum.exchange.cli.operator.deploy;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.backup.BackupKey;
import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.cli.settings.SecretFile;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Creates and checks the secret files of a deployment, with one folder per process. Not thread safe. */
final class DeploymentSecrets {
    /** Common placeholder passwords. They do not count towards a password's length, even when padded. */
    private static final Pattern KNOWN = Pattern.compile(
            "admin|change.?me|default|exchange|pass.?w(or)?d|postgres|redis|secret|test|qwerty|abcdef|123456",
            Pattern.CASE_INSENSITIVE);

    private static final int MIN_LENGTH = 16;
    private static final int MIN_DIFFERENT = 8;
    private static final int PASSWORD_BYTES = 24;

    private static final Path OPERATOR_KEY = Path.of("operator", "operator.key");

    /** The signing keys, each in the folder of the process that uses it. */
    private static final List<Path> KEYS = List.of(
            OPERATOR_KEY,
            Path.of("gateway", "gateway.key"),
            Path.of("ledger", "adapter.key"),
            Path.of("node", "node.key"),
            Path.of("accounts", "accounts.key"));

    private static final List<Password> PASSWORDS = List.of(
            new Password("POSTGRES_PASSWORD", "postgres.password", List.of("postgres")),
            new Password(
                    "", "postgres-owner.password", List.of("postgres", "ledger", "accounts", "operator", "backups")),
            new Password("", "postgres-gateway.password", List.of("postgres", "gateway")),
            new Password("", "replication.password", List.of("postgres")),
            new Password("REDIS_PASSWORD", "redis.password", List.of("redis", "gateway", "market-data", "operator")),
            new Password("DECOIN_GATE_SECRET", "decoin-gate.secret", List.of("gate", "ledger")));

    private static final String MASTER_SECRET = "api-master.secret";

    /** The operator adds this secret. Only with it does the ledger adapter need the API keys' master secret. */
    private static final Password BACK_END = new Password("", "back-end.secret", List.of("ledger"));

    /** This is generated but not required, because backups are optional. */
    private static final Password BACKUP_PASSWORD = new Password("", "backup.password", List.of("backups"));

    private static final Password BACKUP_KEY = new Password("", "backup.key", List.of("backups"));

    /** This secret is generated only if webhooks are configured, because its presence enables them in the gateway. */
    private static final Password WEBHOOKS =
            new Password("WEBHOOKS_SECRET", "webhooks.secret", List.of("webhooks", "gateway"));

    private static final Path SEED = Path.of("ledger", "custody.seed");

    /**
     * The operator's public key. Its presence shows that the key pair was generated, even after the private key has
     * been moved off the host.
     */
    private static final Path OPERATOR_PUBLIC = Path.of("operator", "operator.public");

    private static final String MISSING = " is missing";
    private static final String LOST_SEED =
            " is missing, and with it access to the exchange's DEC: restore it from its backup";

    /** A permanent marker that this deployment has had test accounts, which need no authentication. */
    private static final Path DEVELOPMENT = Path.of("operator", "development");

    private final Path root;
    private final SettingSource source;

    /** Creates an instance without accessing any file. The settings may supply passwords. */
    DeploymentSecrets(final Path root, final SettingSource source) {
        this.root = root;
        this.source = source;
    }

    /**
     * A password that several processes share. The first folder's file is authoritative and is copied to the others.
     */
    private record Password(String setting, String file, List<String> folders) {}

    /**
     * Creates the missing secrets. The operator key, the custody seed and the backup key are never regenerated: the
     * cluster would not accept a new key, a new seed would not control the existing DEC, and a new backup key would not
     * open the existing backups.
     *
     * @return the names of the files created, relative to the folder.
     * @throws UserError if a file cannot be written, a stored password differs from the settings, the custody seed or
     *     the backup key is lost, the database has no roles, or test accounts are enabled on a production exchange.
     */
    List<String> make() {
        requireDatabaseRoles();
        requireBackupKeyNotLost();
        if (source.find("ENABLE_TEST_ACCOUNTS").filter("true"::equalsIgnoreCase).isPresent()) {
            markAsDevelopment();
        }
        final List<String> made = new ArrayList<>();
        // Create the seed first, because existing keys are taken as proof that a seed existed.
        makeSeed(made);
        makePassword(BACKUP_KEY, made);
        expectedKeys().forEach(key -> makeKey(key, made));
        passwords().forEach(password -> makePassword(password, made));
        makePassword(BACKUP_PASSWORD, made);
        if (!hasBackEnd()) {
            removeLedgersMasterSecret();
        }
        return made;
    }

    private void requireBackupKeyNotLost() {
        final BackupKey key = new BackupKey(root.resolve("backups/backup.key"));
        key.requireNotLost(source.find("BACKUP_FOLDER").stream()
                .map(folder -> DataSettings.resolve(source.dataDir(), Path.of(folder)))
                .toList());
        final boolean hasPgBackRest =
                Files.exists(root.resolve("pgbackrest")) || Files.exists(root.resolve("backups/pgbackrest"));
        if (hasPgBackRest && !Files.exists(key.file())) {
            throw key.lost("pgBackRest was set up with it");
        }
    }

    /** The database of such a deployment lacks the roles, so that no process could log in with a new password. */
    private void requireDatabaseRoles() {
        if (Files.exists(root.resolve("ledger/postgres.password"))
                && !Files.exists(root.resolve("postgres/postgres-owner.password"))) {
            throw new UserError("all processes share the password of PostgreSQL's superuser, so nothing was changed: "
                    + "give them roles, as 'exchange manual containers#a-database-without-roles' says");
        }
    }

    private List<Password> passwords() {
        final List<Password> passwords = new ArrayList<>(PASSWORDS);
        final List<String> issuers =
                hasBackEnd() ? List.of("gateway", "operator", "ledger") : List.of("gateway", "operator");
        passwords.add(new Password("API_MASTER_SECRET", MASTER_SECRET, issuers));
        if (hasBackEnd()) {
            passwords.add(BACK_END);
        }
        if (source.find("WEBHOOKS_GATEWAY_URL").isPresent()) {
            passwords.add(WEBHOOKS);
        }
        return passwords;
    }

    private boolean hasBackEnd() {
        return Files.exists(root.resolve("ledger").resolve(BACK_END.file()));
    }

    private void removeLedgersMasterSecret() {
        final Path copy = Path.of("ledger", MASTER_SECRET);
        try {
            Files.deleteIfExists(root.resolve(copy));
        } catch (final IOException ex) {
            throw cannotWrite(copy);
        }
    }

    /** Returns whether the keys have been generated, even if the operator key has since been moved. */
    private boolean isMade() {
        return Files.exists(root.resolve(OPERATOR_PUBLIC));
    }

    /** Returns the keys that must be present. The operator key is excluded once it has been generated. */
    private List<Path> expectedKeys() {
        return KEYS.stream()
                .filter(key -> !key.equals(OPERATOR_KEY) || !isMade())
                .toList();
    }

    private void makeSeed(final List<String> made) {
        if (Files.exists(root.resolve(SEED))) {
            return;
        }
        if (isMade()) {
            throw new UserError(SEED + LOST_SEED);
        }
        try {
            MasterSeed.loadOrCreate(root.resolve(SEED));
            made.add(SEED.toString());
        } catch (final IOException ex) {
            throw cannotWrite(SEED);
        }
    }

    /**
     * Checks that the secrets are fit for production.
     *
     * @return one line per problem, such as a missing file or a weak password; no secret is included.
     * @throws UserError if the database has no roles.
     */
    List<String> problems() {
        requireDatabaseRoles();
        final List<String> problems = new ArrayList<>();
        if (Files.exists(root.resolve(DEVELOPMENT))) {
            problems.add("this was a development exchange, with accounts that anybody can use: start a new one");
        }
        expectedKeys().forEach(key -> requireFile(key, problems));
        if (!Files.exists(root.resolve(SEED))) {
            problems.add(SEED + (isMade() ? LOST_SEED : MISSING));
        } else {
            requireFile(SEED, problems);
        }
        for (final Password password : passwords()) {
            final Path file = Path.of(password.folders().get(0), password.file());
            final String given = source.find(password.setting()).orElse("");
            if (!given.isEmpty() && isWeak(given)) {
                problems.add(password.setting() + " is a default or too weak: leave it out to get a random one");
            }
            if (requireFile(file, problems)
                    && isWeak(
                            SecretFile.read(root.resolve(file), password.file()).orElse(""))) {
                problems.add(file + " holds a default or a weak password: choose another one");
            }
            password.folders().stream()
                    .skip(1)
                    .map(folder -> Path.of(folder, password.file()))
                    .filter(copy -> Files.exists(root.resolve(copy)))
                    .forEach(copy -> requireFile(copy, problems));
        }
        return problems;
    }

    /** Writes the development marker. This must precede key generation, because keys without it imply production. */
    private void markAsDevelopment() {
        if (Files.exists(root.resolve(DEVELOPMENT))) {
            return;
        }
        if (Files.exists(root.resolve(SEED)) || isMade()) {
            throw new UserError("this is a production exchange, and with test accounts anybody could trade: "
                    + "start it with 'make -f Makefile.exchange prod', or set "
                    + "ENABLE_TEST_ACCOUNTS=false");
        }
        SecretFile.write(root.resolve(DEVELOPMENT), DEVELOPMENT.toString(), "test accounts\n");
    }

    private static boolean isWeak(final String password) {
        final String own = KNOWN.matcher(password).replaceAll("");
        return own.length() < MIN_LENGTH || own.chars().distinct().count() < MIN_DIFFERENT;
    }

    private boolean requireFile(final Path file, final List<String> problems) {
        final boolean isThere = Files.exists(root.resolve(file));
        if (!isThere) {
            problems.add(file + MISSING);
        } else if (isBlank(root.resolve(file))) {
            problems.add(file + " is empty: bring it back from your offline copy");
            return false;
        }
        return isThere;
    }

    /** A file that its process's user alone may read counts as blank only if it has no bytes. */
    private static boolean isBlank(final Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).isBlank();
        } catch (final IOException ex) {
            return file.toFile().length() == 0;
        }
    }

    /** Creates a key if it is missing, and writes its public key to the operator's folder for granting its role. */
    private void makeKey(final Path file, final List<String> made) {
        try {
            final boolean isNew = !Files.exists(root.resolve(file));
            Files.createDirectories(root.resolve(file).getParent());
            final Ed25519Key key = Ed25519Key.loadOrCreate(root.resolve(file));
            if (isNew) {
                made.add(file.toString());
            }
            final String name = file.getFileName().toString().replace(".key", ".public");
            final Path publicKey = root.resolve("operator").resolve(name);
            if (!Files.exists(publicKey) || !Files.readString(publicKey).strip().equals(key.publicKeyHex())) {
                SecretFile.write(publicKey, name, key.publicKeyHex() + "\n");
            }
        } catch (final IOException ex) {
            throw cannotWrite(file);
        }
    }

    private void makePassword(final Password password, final List<String> made) {
        final Path first = root.resolve(password.folders().get(0)).resolve(password.file());
        final String given = source.find(password.setting()).orElse("").strip();
        final boolean isNew = !Files.exists(first);
        if (isNew && !given.isEmpty()) {
            SecretFile.write(first, password.setting(), given + "\n");
        }
        final String secret = SecretFile.readOrCreate(first, password.file(), PASSWORD_BYTES);
        if (!given.isEmpty() && !given.equals(secret)) {
            throw new UserError(password.setting() + " is not the password that this deployment was created "
                    + "with: remove it from the settings, or change " + password.file()
                    + " and the server's own password as well");
        }
        if (isNew) {
            made.add(password.file());
        }
        for (final String folder : password.folders()) {
            final Path copy = root.resolve(folder).resolve(password.file());
            if (!SecretFile.read(copy, password.file()).equals(Optional.of(secret))) {
                SecretFile.write(copy, password.file(), secret + "\n");
            }
            letGroupRead(folder, copy);
        }
    }

    /** Makes a secret group-readable for PostgreSQL and Redis, which run as separate users in the folder's group. */
    private void letGroupRead(final String folder, final Path file) {
        if (folder.equals("postgres") || folder.equals("redis")) {
            try {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
            } catch (final IOException ex) {
                throw cannotWrite(root.relativize(file));
            }
        }
    }

    private UserError cannotWrite(final Path file) {
        return new UserError(root.resolve(file) + " cannot be read or written");
    }
}
