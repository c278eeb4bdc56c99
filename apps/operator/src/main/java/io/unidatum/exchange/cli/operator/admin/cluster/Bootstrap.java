package io.unidatum.exchange.cli.operator.admin.cluster;

import io.unidatum.exchange.cli.bank.PaymentId;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequests;
import io.unidatum.exchange.cli.operator.admin.action.ClusterCapacity;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.cli.operator.admin.markets.InstrumentDefinition;
import io.unidatum.exchange.cli.operator.admin.withdrawals.WithdrawalRequests;
import io.unidatum.exchange.cli.operator.state.StateSource;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.view.PrincipalView;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.GenesisEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/**
 * Initialises a new exchange: genesis, encoding version, assets, instruments, principals and, for development, funded
 * accounts. Every step is idempotent, so an interrupted setup can be run again.
 */
public final class Bootstrap {
    /** Reject reasons that indicate that a step has already been applied. */
    private static final Set<RejectReason> ALREADY_APPLIED = EnumSet.of(
            RejectReason.ALREADY_INITIALISED,
            RejectReason.ALREADY_EXISTS,
            RejectReason.DUPLICATE_DEPOSIT,
            RejectReason.DEPOSIT_NOT_CHECKED);

    /** The latest encoding version, with which a new exchange starts. */
    static final int ENCODING_VERSION = EncodingVersions.SAFEGUARDS;

    /**
     * The last version that does not require signed commands. It is used while creating development accounts, because
     * cold JVMs take several seconds to verify hundreds of signatures.
     */
    private static final int UNSIGNED_ENCODING_VERSION = 3;

    /**
     * Maximum commands in flight. Batching avoids timeouts when an existing exchange verifies signatures on cold JVMs.
     */
    private static final int BATCH_SIZE = 32;

    private final Ed25519Key operator;
    private final OperatorSettings settings;
    private final List<MemberEndpoints> members;
    private final String egressHost;
    private Set<String> withdrawable = Set.of("DEC");
    private boolean isBulkImport;

    /** Creates a bootstrap from the first operator's key and the settings that hold the exchange's name and fees. */
    public Bootstrap(
            final Ed25519Key operator,
            final OperatorSettings settings,
            final List<MemberEndpoints> members,
            final String egressHost) {
        this.operator = operator;
        this.settings = settings;
        this.members = members;
        this.egressHost = egressHost;
    }

    /** Sets the assets for which a development exchange enables withdrawals. The default is DEC only. */
    public Bootstrap withdrawing(final Set<String> assets) {
        withdrawable = Set.copyOf(assets);
        return this;
    }

    /**
     * Enables bulk import mode. A new development exchange then stays at the last encoding version that accepts
     * unsigned commands. It serves nobody until {@code exchange upgrade} has run.
     */
    public Bootstrap bulkImport(final boolean enabled) {
        isBulkImport = enabled;
        return this;
    }

    /**
     * Runs the setup.
     *
     * @param gateway the public key to grant the gateway role, or null.
     * @param adapter the public key to grant the adapter role, or null.
     * @param node the public key to grant the node role, or null.
     * @param people the public key to grant the accounts role, or null.
     * @param timeoutNs the maximum time to wait for a connection to the cluster.
     * @throws UserError if a step is rejected, or the cluster cannot be reached.
     */
    public void run(
            final byte[] gateway,
            final byte[] adapter,
            final byte[] node,
            final byte[] people,
            final boolean testAccounts,
            final long timeoutNs) {
        try (OperatorClient client =
                OperatorClient.connect(operator, members, egressHost, timeoutNs).atAnyVersion()) {
            // The stages run in sequence, because each depends on the previous one.
            final boolean isNew = apply(client, List.of(genesis())) || isInterruptedAfterGenesis(client);
            if (isNew && testAccounts) {
                apply(client, List.of(AdminRequests.setEncodingVersion(UNSIGNED_ENCODING_VERSION)));
            } else if (isNew) {
                enableLatestVersion(client);
            } else {
                // An earlier setup may have been interrupted between enabling the version and setting the limits.
                ClusterCapacity.setDefaults(client, members, client.status().lastSequence());
            }
            if (isNew && members.size() == 1) {
                // By default, order entry is suspended when two nodes are low on disk space. This cluster has only one
                // node, so lower that threshold.
                apply(
                        client,
                        List.of(AdminRequests.setRetention(ProtocolLimits.DEFAULT_RETENTION_MARGIN_NS, 1, "one node")));
            }
            final Set<String> knownKeys = isNew ? Set.of() : knownKeys(client);
            apply(client, assetsAndRoles(knownKeys, gateway, adapter, node));
            apply(client, instruments());
            if (testAccounts) {
                apply(client, accounts());
                // Run these only if the funds were just credited, so that an operator's later changes are kept.
                if (apply(client, funds())) {
                    apply(client, withdrawals());
                    if (isBulkImport) {
                        return;
                    }
                    enableLatestVersion(client);
                }
            }
            if (isNew) {
                // Only a new exchange is certain to have the encoding version, and no formats of its own.
                apply(client, formats());
            }
            // This comes last, because early encoding versions do not support the accounts role.
            apply(client, grant(knownKeys, people, Role.ACCOUNTS));
        }
    }

    private void enableLatestVersion(final OperatorClient client) {
        final CommandResult result = AdminAction.apply(client, AdminRequests.setEncodingVersion(ENCODING_VERSION));
        ClusterCapacity.setDefaults(client, members, result.lastSequence());
    }

    /**
     * Tells from the encoding version whether an earlier setup has got no further than the genesis.
     *
     * @throws UserError if the exchange awaits its upgrade, which a setup must not make unasked.
     */
    private boolean isInterruptedAfterGenesis(final OperatorClient client) {
        final int version =
                ClusterCapacity.read(members, client.status().lastSequence()).encodingVersion();
        if (version > EncodingVersions.FIRST && version < EncodingVersions.MIN_SERVED) {
            throw new UserError(UpgradeWindow.AWAITS_UPGRADE);
        }
        return version == EncodingVersions.FIRST;
    }

    private AdminRequest genesis() {
        return commands -> {
            final GenesisEncoder command = commands.genesis();
            Hash256.put(command.operatorKey(), operator.publicKey());
            command.clusterName(settings.clusterName)
                    .makerRate(settings.makerRate)
                    .takerRate(settings.takerRate);
        };
    }

    private Set<String> knownKeys(final OperatorClient client) {
        final StateSource state =
                new StateSource(members, egressHost, () -> Optional.of(operator), () -> client.status()
                        .lastSequence());
        return state.reference().principals().stream()
                .map(PrincipalView::publicKeyHex)
                .collect(Collectors.toSet());
    }

    /** A key that the exchange knows keeps its state, so that a restart does not give a revoked key its role back. */
    private static List<AdminRequest> grant(final Set<String> knownKeys, final byte[] key, final Role role) {
        return key == null || knownKeys.contains(HexFormat.of().formatHex(key))
                ? List.of()
                : List.of(AdminRequests.setPrincipal(key, role, true));
    }

    private static List<AdminRequest> assetsAndRoles(
            final Set<String> knownKeys, final byte[] gateway, final byte[] adapter, final byte[] node) {
        final List<AdminRequest> requests = new ArrayList<>();
        StandardExchange.assets().forEach((id, name) -> requests.add(AdminRequests.createAsset(id, name)));
        requests.addAll(grant(knownKeys, gateway, Role.GATEWAY));
        requests.addAll(grant(knownKeys, adapter, Role.ADAPTER));
        if (adapter != null) {
            requests.add(AdminRequests.setConsumer(RetentionActions.LEDGER, true, "the ledger in PostgreSQL"));
        }
        requests.addAll(grant(knownKeys, node, Role.NODE));
        return requests;
    }

    private static List<AdminRequest> formats() {
        return StandardExchange.formats().entrySet().stream()
                .map(asset -> asset.getValue().request(asset.getKey(), "a new exchange"))
                .toList();
    }

    private static List<AdminRequest> instruments() {
        return StandardExchange.instruments().stream()
                .map(InstrumentDefinition::request)
                .toList();
    }

    private static List<AdminRequest> accounts() {
        final List<AdminRequest> requests = new ArrayList<>();
        StandardExchange.testAccounts().forEach(account -> requests.add(AdminRequests.createAccount(account, 0)));
        return requests;
    }

    private static List<AdminRequest> funds() {
        final List<AdminRequest> requests = new ArrayList<>();
        requests.add(deposit(ReservedAccounts.CLEARING, StandardExchange.DEC, StandardExchange.CLEARING_FLOAT));
        StandardExchange.testAccounts().forEach(account -> StandardExchange.testFunds()
                .forEach((asset, amount) -> requests.add(deposit(account, asset, amount))));
        return requests;
    }

    private List<AdminRequest> withdrawals() {
        return StandardExchange.assets().entrySet().stream()
                .filter(asset -> withdrawable.contains(asset.getValue()))
                .map(asset -> WithdrawalRequests.rules(StandardExchange.testWithdrawals(asset.getKey()), "development"))
                .toList();
    }

    private static AdminRequest deposit(final long account, final int asset, final long amount) {
        return AdminRequests.deposit(account, asset, amount, depositId("development funds " + account + " " + asset));
    }

    /** Derives a deposit's id of 32 bytes from a text, so that the same deposit is never credited twice. */
    static byte[] depositId(final String text) {
        return PaymentId.derive("deposit", text);
    }

    /** Sends the requests in batches, and returns whether at least one had not been applied before. */
    private static boolean apply(final OperatorClient client, final List<AdminRequest> requests) {
        boolean isNew = false;
        for (int first = 0; first < requests.size(); first += BATCH_SIZE) {
            isNew |= applyBatch(client, requests.subList(first, Math.min(requests.size(), first + BATCH_SIZE)));
        }
        return isNew;
    }

    private static boolean applyBatch(final OperatorClient client, final List<AdminRequest> requests) {
        boolean isNew = false;
        final List<CompletableFuture<CommandResult>> results =
                requests.stream().map(client::send).toList();
        for (final CompletableFuture<CommandResult> result : results) {
            final RejectReason reason;
            try {
                reason = result.join().rejectReason();
            } catch (final CompletionException ex) {
                throw new UserError(
                        "the exchange cannot be set up: " + ex.getCause().getMessage());
            }
            if (reason != RejectReason.NONE && !ALREADY_APPLIED.contains(reason)) {
                throw new UserError("the exchange cannot be set up: " + Rejects.explain(reason));
            }
            isNew |= reason == RejectReason.NONE;
        }
        return isNew;
    }
}
