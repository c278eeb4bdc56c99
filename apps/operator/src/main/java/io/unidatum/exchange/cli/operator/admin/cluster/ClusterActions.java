package io.unidatum.exchange.cli.operator.admin.cluster;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequests;
import io.unidatum.exchange.cli.operator.admin.action.ClusterCapacity;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.settings.GatewaySettings;
import io.unidatum.exchange.cli.settings.GatewayStatusSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.view.PrincipalView;
import io.unidatum.exchange.protocol.EncodingVersions;
import java.util.HexFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Actions on the cluster itself. */
public final class ClusterActions {
    private ClusterActions() {}

    /** {@code exchange admin principal}. */
    @Command(name = "principal", description = "Gives a public key a role, or takes it away.")
    public static final class Principal extends AdminAction {
        public static final String DISABLE = "--disable";

        @Parameters(index = "0", paramLabel = "ROLE", description = "gateway, adapter, operator, node or accounts")
        private Role role;

        @Parameters(index = "1", paramLabel = "PUBLIC_KEY", description = "64 hex digits, as 'exchange keygen' prints")
        private String publicKey;

        @Option(names = DISABLE, description = "Take the role away")
        private boolean disable;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.OWNER, Fate.APPLIED_AGAIN, Topic.ACCESS, "Give a key a role")
                    .needsApproval(Declaration.GIVES_ACCESS)
                    .field("ROLE", "Role", "")
                    .field("PUBLIC_KEY", "Public key", "64 hex digits.")
                    .field(DISABLE, "Take the role away", "");
        }

        @Override
        public void run(final OperatorClient client) {
            final byte[] key = InitAction.publicKey(publicKey);
            requireOwnRole(view().principal(HexFormat.of().formatHex(key)));
            propose(
                    client,
                    (disable ? "Stop accepting" : "Accept") + " the key " + publicKey + " for the role " + role);
            applyAndReport(
                    client,
                    AdminRequests.setPrincipal(
                            key, io.unidatum.exchange.sbe.common.Role.valueOf(role.name()), !disable),
                    "The key " + publicKey + " is " + (disable ? "no longer " : "") + "accepted for the role " + role);
        }

        /** A key has one role, so naming another would end it. A mistyped key must not pass for a revoked one. */
        private void requireOwnRole(final PrincipalView present) {
            if (present == null && disable) {
                throw new UserError("this key has never had a role: see 'exchange admin show principals'");
            }
            if (present != null && present.enabled() && !present.role().name().equals(role.name())) {
                throw new UserError("this key has the role " + present.role() + ": take that away first");
            }
        }

        private enum Role {
            OPERATOR,
            GATEWAY,
            ADAPTER,
            NODE,
            ACCOUNTS
        }
    }

    /** {@code exchange admin snapshot}. */
    @Command(
            name = "snapshot",
            description = "Takes a snapshot on all nodes, so that they restart quickly. Trading goes on meanwhile.")
    public static final class Snapshot extends AdminAction {

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.OWNER, Fate.UNAFFECTED, Topic.CLUSTER, "Take a snapshot");
        }

        @Override
        public void run(final OperatorClient client) {
            final SnapshotPauses pauses = SnapshotPauses.request(client, cluster.members());
            report("All nodes are taking a snapshot");
            pauses.report(out()::println);
        }
    }

    /** {@code exchange admin state-hash}. */
    @Command(
            name = "state-hash",
            description = {
                "Records a hash of the state in the journal, compares it on all nodes that answer, and prints it.",
                "For a large state, it takes a snapshot and prints the hash of that."
            })
    public static final class StateHash extends AdminAction {

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.OWNER, Fate.UNAFFECTED, Topic.CLUSTER, "Record a hash of the state");
        }

        @Override
        public void run(final OperatorClient client) {
            propose(client, "Record a hash of the state, and compare it on all nodes");
            final NodeStateHashes hashes = NodeStateHashes.take(client, cluster.members(), network.ownHost());
            out().println(hashes.describe(cluster.members().size()));
        }
    }

    /** {@code exchange admin encoding-version}. */
    @Command(
            name = "encoding-version",
            description = {
                "Switches on the features of a new encoding version, after every process has been upgraded.",
                "All nodes must answer and know the version. So must every running gateway, ledger adapter and "
                        + "market data publisher.",
                "There is no way back. New exchanges have version " + Bootstrap.ENCODING_VERSION + "."
            })
    public static final class EncodingVersion extends AdminAction implements UsesRunningSettings {
        @Parameters(
                paramLabel = "VERSION",
                description = "Encoding version: see 'exchange manual upgrade#encoding-versions'")
        private int version;

        @Option(names = "--force", description = "Go ahead even if a process cannot be checked")
        private boolean isForced;

        @Mixin
        private GatewaySettings gateway;

        @Mixin
        private GatewayStatusSettings gatewayStatus;

        @Override
        protected Declaration declaration() {
            return new Declaration(
                            OperatorRole.OWNER, Fate.REPORTED, Topic.CLUSTER, "Switch on a new version’s features")
                    .field("VERSION", "Encoding version", "")
                    .field("--force", "Go ahead despite warnings", "If a process cannot be checked.");
        }

        @Override
        public void run(final OperatorClient client) {
            final int current = KnownVersions.require(cluster.members(), version);
            if (version > current) {
                new UpgradeCheck(gatewayStatus.all(), gateway.publishers(), gateway.ledgerStatus.all())
                        .require(version, isForced)
                        .forEach(doubt -> out().println("Warning: " + doubt));
            }
            final CommandResult result = applyAndReport(
                    client,
                    AdminRequests.setEncodingVersion(version),
                    "Encoding version " + version + " is switched on");
            if (version == EncodingVersions.SAFEGUARDS) {
                RequestLimitUpgrade.run(
                                ClusterCapacity.read(cluster.members(), result.lastSequence()),
                                limits -> apply(client, AdminRequests.setCapacity(limits, "default limits")))
                        .ifPresent(out()::println);
            }
        }
    }

    /**
     * Captures the state hash recorded at a sequence. The result is null if the hash does not cover the whole state.
     */
}
