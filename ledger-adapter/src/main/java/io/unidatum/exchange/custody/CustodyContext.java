package io.unidatum.exchange.custody;

import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.OperatorChecks;
import io.unidatum.exchange.runtime.settings.Setting;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What {@link Custody} needs to know. Not to be changed afterwards. */
public final class CustodyContext {
    public List<NetworkSettings> networks = List.of();

    @Setting(
            name = "VAULT_URL",
            text = "The vault that signs payments on the networks of NETWORKS_FILE that have a payout_key")
    public URI vaultUrl;

    public String vaultSecret = "";

    @Setting(
            name = "CUSTODIAN_SECRET_FILE",
            text = "File with the secret of your own custody, such as a program for your bank. With it the adapter "
                    + "serves /custodian/ on its status port; see 'exchange manual networks#your-own-custody'")
    public Path custodianSecretFile = Path.of("DATA_DIR/secrets/custodian.secret");

    /** Its content; empty without one. */
    public String custodianSecret = "";

    /** The operator's own checks of withdrawals, asked before one is paid. */
    public OperatorChecks checks = OperatorChecks.none();

    /** Ways to pay in that are not among {@link #networks}. */
    public final List<DepositRoute> routes = new ArrayList<>();

    /** How often nodes are asked for new blocks. */
    public long pollMs = 250;

    /** The pause before something that failed is tried again. */
    public long retryMs = 2_000;

    public long commandTimeoutMs = 10_000;

    /** How often withdrawals are paid on networks where several share a transaction. */
    public long batchMs = 10_000;

    /** How often deposits are brought from their addresses, and what waits is tried again. */
    public long roundMs = 10_000;

    /** How long a trouble is told after it was last found: some rounds, in which it is found again. */
    public long troubleMs = 30_000;

    /** How long a read waits for the sequence that it is to see. */
    public long readWaitMs = 2_000;

    private byte[] sealKey;

    /** Derives the key of {@link DepositSeals}. Ed25519 is deterministic, so it is the same after a restart. */
    public void sealWith(final Ed25519Key adapterKey) {
        sealKey = adapterKey.sign("key of deposit seals".getBytes(StandardCharsets.US_ASCII));
    }

    /** Without the adapter's key, seals last only as long as this process. */
    synchronized byte[] sealKey() {
        if (sealKey == null) {
            sealWith(Ed25519Key.generate());
        }
        return sealKey;
    }

    /** The cluster for everybody but the networks' own threads. */
    public CommandGateway guard(final CommandGateway cluster) {
        return cluster == null || vaultAssets().isEmpty()
                ? cluster
                : new GuardedRefunds(cluster, new VaultClient(vaultUrl, vaultSecret));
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
