package io.unidatum.exchange.vault;

import io.unidatum.exchange.client.ComponentContext;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.EndpointList;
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
            text = "File with the seed of the wallets on the networks in NETWORKS_FILE. Anyone with the seed can "
                    + "spend the funds, so keep it only on the vault's host and in an offline backup")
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
            text = "Address of the second site's vault, set on the first site. Each payout is replicated there "
                    + "before it is sent, so payouts wait while that vault is unreachable")
    public EndpointList standby;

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
