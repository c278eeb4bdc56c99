package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.KeyFile;
import io.unidatum.exchange.cli.settings.SecretFile;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** The keys and secrets of a local exchange. They are generated on the first run, in owner-only files. */
record RunSecrets(Ed25519Key operator, Ed25519Key gateway, Ed25519Key adapter, Ed25519Key node, Ed25519Key accounts) {
    private static final int PASSWORD_BYTES = 16;
    private static final int MASTER_SECRET_BYTES = 32;

    /**
     * Loads the existing secrets and generates the missing ones.
     *
     * @throws UserError if a file can be neither read nor written.
     */
    static RunSecrets prepare(final RunOptions options, final LocalExchange exchange) {
        protectFolder(options.data.dataDir().resolve("secrets"));
        if (exchange.ownPostgres() && options.postgres.server.password == null) {
            SecretFile.readOrCreate(
                    options.data.resolve(options.postgres.server.passwordFile),
                    "POSTGRES_PASSWORD_FILE",
                    PASSWORD_BYTES);
        }
        if (exchange.ownRedis() && options.redis.password == null) {
            SecretFile.readOrCreate(
                    options.data.resolve(options.redis.passwordFile), "REDIS_PASSWORD_FILE", PASSWORD_BYTES);
        }
        if (options.apiKeys.masterSecret == null) {
            SecretFile.readOrCreate(
                    options.data.resolve(options.apiKeys.masterSecretFile),
                    "API_MASTER_SECRET_FILE",
                    MASTER_SECRET_BYTES);
        }
        if (exchange.ownGate() && options.gateSecret.secret == null) {
            SecretFile.readOrCreate(
                    options.data.resolve(options.gateSecret.secretFile), "DECOIN_GATE_SECRET_FILE", PASSWORD_BYTES);
        }
        seed(options.data.resolve(options.ledger.custodySeedFile), "CUSTODY_SEED_FILE");
        exchange.ethereum().ifPresent(node -> {
            final Path seed = options.data.resolve(options.vault.get().seedFile);
            seed(seed, "VAULT_SEED_FILE");
            node.describe(seed);
        });
        if (exchange.ownVault() && options.vaultSecret.secret == null) {
            SecretFile.readOrCreate(
                    options.data.resolve(options.vaultSecret.secretFile), "VAULT_SECRET_FILE", PASSWORD_BYTES);
        }
        if (options.webhookSecret.secret == null) {
            SecretFile.readOrCreate(
                    options.data.resolve(options.webhookSecret.secretFile),
                    "WEBHOOKS_SECRET_FILE",
                    MASTER_SECRET_BYTES);
        }
        return new RunSecrets(
                key(options.data.resolve(options.operator.keyFile), "OPERATOR_KEY_FILE"),
                key(options.data.resolve(options.gateway.ctx.keyFile), "GATEWAY_KEY_FILE"),
                key(options.data.resolve(options.ledger.adapter.adapterKeyFile), "ADAPTER_KEY_FILE"),
                key(options.data.resolve(options.nodeKey.keyFile), "NODE_KEY_FILE"),
                key(options.data.resolve(options.accounts.get().keyFile), "ACCOUNTS_KEY_FILE"));
    }

    private static void seed(final Path file, final String setting) {
        try {
            MasterSeed.loadOrCreate(file);
        } catch (final IOException ex) {
            throw new UserError(setting + "=" + file + ": " + ex.getMessage());
        }
    }

    private static Ed25519Key key(final Path file, final String setting) {
        if (!Files.exists(file)) {
            try {
                Ed25519Key.generate().save(file);
            } catch (final IOException ex) {
                throw new UserError(setting + "=" + file + " cannot be written");
            }
        }
        return KeyFile.load(file, setting);
    }

    private static void protectFolder(final Path folder) {
        try {
            Files.createDirectories(folder);
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        } catch (final IOException ex) {
            throw new UserError(folder + " cannot be written");
        }
    }
}
