package io.unidatum.exchange.vault;

import io.unidatum.exchange.client.ComponentContext;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Endpoints;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;
import java.util.List;

/** The configuration of a {@link VaultServer}. It must not be modified after launch. */
public final class VaultContext extends ComponentContext {
    public static final int MIN_SECRET_LENGTH = 16;

    /** Tests use 0 to bind any free port. */
    @Setting(
            name = "VAULT_PORT",
            text = "Port on which the vault signs payments for ledger adapters, and serves /health and /metrics")
    public int port = 9_091;

    /** The file from which the caller loads {@link #seed}. */
    @Setting(
            name = "VAULT_SEED_FILE",
            text = "Seed of the wallets on the networks of NETWORKS_FILE. Keep it on the vault's host alone, and a "
                    + "copy offline: whoever has it has the money")
    public Path seedFile = Path.of("DATA_DIR/secrets/vault.seed");

    @Setting(
            name = "VAULT_FILE",
            text = "File in which the vault remembers what it has signed. Keep it on a disk that outlives the process: "
                    + "with a new file, withdrawals that were requested before are not paid")
    public Path file = Path.of("DATA_DIR/vault/signed");

    @Setting(
            name = "VAULT_STANDBY",
            label = "HOST:PORT",
            allowed = "a host and port",
            text = "On a first site: the second site's vault. Nothing is paid before that has a copy of it, so payouts "
                    + "wait while it is away")
    public Endpoints standby;

    public MasterSeed seed;

    public List<NetworkSettings> networks = List.of();

    /** The shared secret with which ledger adapters authenticate. */
    public String secret = "";

    void conclude() {
        checkSettings();
        Checks.check(standby == null || standby.all().size() == 1, "VAULT_STANDBY is one host and port");
        Checks.check(seed != null, "the vault has no keys: set VAULT_SEED_FILE");
        Checks.check(
                secret.length() >= MIN_SECRET_LENGTH,
                "VAULT_SECRET must be at least " + MIN_SECRET_LENGTH + " characters long");
    }
}
