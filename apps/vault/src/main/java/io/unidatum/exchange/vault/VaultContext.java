package io.unidatum.exchange.vault;

import io.unidatum.exchange.client.ComponentContext;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.EndpointList;
import io.unidatum.exchange.runtime.settings.Setting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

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
            allowed = "one or two of HOST:PORT, separated by a comma",
            text = "Standby vaults: one at this site, one at the second site, or both. Each payout is replicated there "
                    + "before it is sent, so payouts wait while one is unreachable. A vault that finds its own address "
                    + "here stands by until `exchange promote-vault`")
    public EndpointList standby;

    public MasterSeed seed;

    public List<NetworkSettings> networks = List.of();

    /** The shared secret with which ledger adapters authenticate. */
    public String secret = "";

    /** Whether {@code VAULT_STANDBY} names this vault, and it has not been promoted since. */
    public boolean standsBy() throws IOException {
        return listedAs().isPresent() && !Files.exists(RecordFiles.of(file).promoted());
    }

    /** Whether a standby's copy is the only record here. A new file beside it would know none of its payments. */
    public boolean hasOnlyACopy() throws IOException {
        return !Files.exists(file) && Files.exists(RecordFiles.of(file).copy());
    }

    /** Returns the entry of {@code VAULT_STANDBY} that names this vault. */
    public Optional<String> listedAs() {
        return standbys().stream().filter(this::isOwn).findFirst();
    }

    /** Returns the entries of {@code VAULT_STANDBY} that name other vaults. */
    List<String> otherStandbys() {
        return standbys().stream().filter(endpoint -> !isOwn(endpoint)).toList();
    }

    private List<String> standbys() {
        return standby == null ? List.of() : standby.all();
    }

    private boolean isOwn(final String endpoint) {
        final String host = endpoint.substring(0, endpoint.lastIndexOf(':'));
        return endpoint.equals(host + ":" + port) && (isSameHost(host, bindHost) || isSameHost(host, ownHost));
    }

    private static boolean isSameHost(final String one, final String other) {
        try {
            return one.equals(other)
                    || other != null && InetAddress.getByName(one).equals(InetAddress.getByName(other));
        } catch (final UnknownHostException ex) {
            return false;
        }
    }

    void conclude() {
        checkSettings();
        Checks.check(standbys().size() <= 2, "VAULT_STANDBY names at most two vaults");
        Checks.check(seed != null, "the vault has no keys: set VAULT_SEED_FILE");
        Checks.check(
                secret.length() >= MIN_SECRET_LENGTH,
                "VAULT_SECRET must be at least " + MIN_SECRET_LENGTH + " characters long");
    }
}
