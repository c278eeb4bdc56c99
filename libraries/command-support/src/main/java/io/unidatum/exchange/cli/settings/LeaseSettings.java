package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.node.ExchangeNodeContext;
import io.unidatum.exchange.node.standby.FinalPositions;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.EndpointList;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.site.LeaseGrantor;
import io.unidatum.exchange.runtime.site.LeaseHolder;
import io.unidatum.exchange.runtime.site.SiteLease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Settings for the witness and the standbys that grant the first site's leases. Read-only after parsing. */
public final class LeaseSettings extends SettingGroup {
    private static final String REVOKED = "revoked";

    @Setting(
            name = "WITNESS",
            label = "HOST:PORT",
            allowed = "a host and port",
            text = "On a first site: the witness. The process then runs only while the witness, or a majority of "
                    + "STANDBYS, has renewed its lease within 10 s")
    private EndpointList witness;

    @Setting(name = "STANDBYS", text = "With WITNESS: where the second site's standbys serve /health. Name all of them")
    private EndpointList standbys;

    public boolean isSet() {
        return witness != null;
    }

    /** Throws {@link IllegalArgumentException} if the settings conflict. */
    public void check() {
        Checks.check(
                !isSet() || standbys != null && witness.all().size() == 1,
                "WITNESS is one host and port, and needs STANDBYS: otherwise its loss would stop the exchange");
    }

    /** Starts acquiring the lease for a process other than a node. Returns empty if no witness is configured. */
    public Optional<SiteLease> lease(final ClusterSettings cluster, final DataSettings data, final String process) {
        final Path file = data.dataDir().resolve(process + "." + REVOKED);
        return lease(() ->
                new LeaseHolder(statusOf(cluster.members()), LeaseHolder.FIRST_EPOCH, LeaseHolder.NOT_EMPTY, file));
    }

    /**
     * Starts acquiring a node's lease. A revocation is stored in the node's folder, with the data that it invalidates.
     */
    public Optional<SiteLease> lease(final ExchangeNodeContext node) {
        final boolean isEmpty = Files.notExists(node.clusterDir()) && Files.notExists(node.archiveDir());
        return lease(() -> new LeaseHolder(
                statusOf(node.members),
                LeaseGrantor.epochOfNode(node.dataDir),
                isEmpty ? node.memberId : LeaseHolder.NOT_EMPTY,
                node.dataDir.resolve(REVOKED)));
    }

    /** If a takeover has revoked a node's lease, tells the standbys where the node's events end. Blocks. */
    public void reportIfRevoked(final ExchangeNodeContext node) {
        if (isSet() && Files.exists(node.dataDir.resolve(REVOKED))) {
            FinalPositions.report(node, standbys.all());
        }
    }

    private Optional<SiteLease> lease(final HolderSource holder) {
        if (!isSet()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new SiteLease(holder.read(), witness.toString(), standbys.all(), SiteLease.LENGTH));
        } catch (final IOException ex) {
            throw new UserError(ex.getMessage());
        }
    }

    private static List<String> statusOf(final List<MemberEndpoints> members) {
        return members.stream().map(MemberEndpoints::status).toList();
    }

    @FunctionalInterface
    private interface HolderSource {
        LeaseHolder read() throws IOException;
    }
}
