package io.unidatum.exchange.custody.session;

import io.unidatum.exchange.custody.vault.GuardedRefunds;
import io.unidatum.exchange.custody.vault.VaultClient;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.OperatorChecks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.UrlList;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The configuration of {@code Custody}. It must not be modified once in use. */
public final class CustodyContext {
    public List<NetworkSettings> networks = List.of();

    @Setting(
            name = "VAULT_URL",
            text = "The vault that signs payments on the networks of NETWORKS_FILE that have a payout_key. List "
                    + "its standby at the same site too: the adapter uses whichever of them signs")
    public UrlList vaultUrl;

    public String vaultSecret = "";

    @Setting(
            name = "CUSTODIAN_SECRET_FILE",
            text = "File with the secret of your own custody, such as a program for your bank. With it the adapter "
                    + "serves /custodian/ on its status port; see 'exchange manual networks#your-own-custody'")
    public Path custodianSecretFile = Path.of("DATA_DIR/secrets/custodian.secret");

    /** The content of {@link #custodianSecretFile}; empty if there is no custodian. */
    public String custodianSecret = "";

    /** The operator's screening program, which is called before a withdrawal is paid or a deposit is credited. */
    public OperatorChecks checks = OperatorChecks.none();

    /** Deposit routes in addition to those of {@link #networks}. */
    public final List<DepositRoute> routes = new ArrayList<>();

    /** Assets that only this adapter may credit and pay, although it lacks their route. Their withdrawals wait. */
    public final Set<String> reservedAssets = new HashSet<>();

    /** The interval at which nodes are polled for new blocks. */
    public long pollMs = 250;

    /** The delay before a failed operation is retried. */
    public long retryMs = 2_000;

    public long commandTimeoutMs = 10_000;

    /** The interval between withdrawal batches on Bitcoin. */
    public long batchMs = 10_000;

    /** The length of a round, in which deposits are swept and waiting items are retried. */
    public long roundMs = 10_000;

    /** The time after which an alert expires. It spans several rounds, so a persistent problem renews it in time. */
    public long alertExpiryMs = 30_000;

    /** The maximum time that a read waits for the ledger to reach its minimum sequence. */
    public long readWaitMs = 2_000;

    private byte[] sealKey;
    private VaultClient vault;

    /** Derives the key of {@code DepositSeals}. Ed25519 is deterministic, so it is the same after a restart. */
    public void sealWith(final Ed25519Key adapterKey) {
        sealKey = adapterKey.sign("key of deposit seals".getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * Returns the key for deposit seals. If none was derived from the adapter's key, a random key is used, and seals
     * are valid only until this process ends.
     */
    public synchronized byte[] sealKey() {
        if (sealKey == null) {
            sealWith(Ed25519Key.generate());
        }
        return sealKey;
    }

    /** Wraps the gateway so that refunds are cleared with the vault first. The network threads do that themselves. */
    public CommandGateway guard(final CommandGateway cluster) {
        return cluster == null || vaultAssets().isEmpty() ? cluster : new GuardedRefunds(cluster, vault());
    }

    /** Returns the process's one client, so that all callers turn away from a vault that has been replaced. */
    public synchronized VaultClient vault() {
        if (vault == null) {
            vault = new VaultClient(vaultUrl, vaultSecret);
        }
        return vault;
    }

    /** The assets whose withdrawals the ledger adapter pays, on DeCoin or through the vault. */
    public Set<String> paidAssets() {
        return Stream.concat(vaultAssets().stream(), decoinAssets().stream()).collect(Collectors.toSet());
    }

    /** The assets that belong to DeCoin, whether or not its node is named. */
    public Set<String> decoinAssets() {
        return Stream.concat(reservedAssets.stream(), routes.stream().map(DepositRoute::asset))
                .collect(Collectors.toSet());
    }

    /** The assets whose withdrawals the vault signs. */
    Set<String> vaultAssets() {
        return networks.stream()
                .filter(network -> network.payoutKey() != null)
                .flatMap(network -> network.assets().stream())
                .map(NetworkAsset::asset)
                .collect(Collectors.toSet());
    }
}
