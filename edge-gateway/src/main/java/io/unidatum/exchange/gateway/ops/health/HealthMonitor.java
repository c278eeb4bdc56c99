package io.unidatum.exchange.gateway.ops.health;

import io.unidatum.exchange.client.ClusterClientStatus;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.ReadModelStatus;
import io.unidatum.exchange.gateway.ops.health.GatewayHealth.Components;
import io.unidatum.exchange.gateway.ops.health.GatewayHealth.Condition;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.HealthSummary;
import io.unidatum.exchange.runtime.health.HeapHealth;
import io.unidatum.exchange.runtime.health.NodeHealth;
import io.unidatum.exchange.runtime.health.SettlementHealth;
import io.unidatum.exchange.runtime.heap.HeapMonitor;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Probes the components and builds the health report. One thread runs each of the {@link #checks()} about once a
 * second; any thread may call {@link #report()}.
 */
public final class HealthMonitor {

    private static final long MAX_RESPONSE_AGE_NS = TimeUnit.SECONDS.toNanos(3);
    private static final Set<InstrumentStatus> HALTED =
            EnumSet.of(InstrumentStatus.HALTED, InstrumentStatus.CANCEL_ONLY);
    private static final String WARNING =
            "development mode: anybody who reaches this gateway can trade with the test accounts without "
                    + "credentials";

    private final Sources sources;
    private final List<MemberEndpoints> members;
    private final List<Probe<NodeHealth>> nodes;
    private final Probes probes;
    private final ConsumerLag marketDataLag = new ConsumerLag();
    private final ConsumerLag ledgerLag = new ConsumerLag();
    private final ConsumerLag viewLag = new ConsumerLag();
    private final boolean developmentMode;
    private final String version;
    private volatile boolean marketDataLate;
    private volatile boolean ledgerLate;
    private volatile boolean viewLate;

    /**
     * Non-blocking, thread-safe suppliers of the gateway's own state. {@code binarySessions} is -1 if that port is
     * closed.
     */
    public record Sources(
            Supplier<ClusterClientStatus> cluster,
            Supplier<ReadModelStatus> readModel,
            Supplier<MarketHub.Status> feed,
            boolean hasPublishers,
            Supplier<List<InstrumentInfo>> instruments,
            IntSupplier restConnections,
            IntSupplier webSocketConnections,
            IntSupplier binarySessions,
            BooleanSupplier stopping,
            String publicKeyHex) {}

    HealthMonitor(
            final Sources sources,
            final List<MemberEndpoints> members,
            final List<Probe<NodeHealth>> nodes,
            final Probes probes,
            final boolean developmentMode,
            final String version) {
        this.sources = sources;
        this.members = members;
        this.nodes = nodes;
        this.probes = probes;
        this.developmentMode = developmentMode;
        this.version = version;
    }

    /** Returns the steps of a round: each probes one component, and the last compares the consumers' progress. */
    List<Runnable> checks() {
        final List<Runnable> checks = new ArrayList<>();
        nodes.forEach(node -> checks.add(node::poll));
        probes.all().forEach(probe -> checks.add(probe::poll));
        checks.add(this::sampleLag);
        return checks;
    }

    private void sampleLag() {
        final long nowNs = System.nanoTime();
        final long written = written();
        marketDataLate = marketDataLag.isLate(probes.marketData().sequence(), written, nowNs);
        ledgerLate = ledgerLag.isLate(probes.ledger().sequence(), written, nowNs);
        viewLate = viewLag.isLate(sources.readModel().get().sequence(), written, nowNs);
    }

    public HealthReport report() {
        final ClusterClientStatus session = sources.cluster().get();
        final boolean connected = session.connected() && session.lastAnswerAgeNs() < MAX_RESPONSE_AGE_NS;
        final NotReadyReason notReadyReason = notReadyReason(connected);

        final Components components = new Components(
                cluster(session, connected),
                gateway(session, connected),
                marketData(),
                probes.ledger().describe(written(), ledgerLate),
                postgres(),
                probes.redis().result().condition(),
                decoin());
        final boolean allUp = Components.NAMES.stream()
                .map(name -> components.condition(name).status())
                .allMatch(status -> status == HealthStatus.UP || status == HealthStatus.NOT_CONFIGURED);
        final boolean isReady = notReadyReason == NotReadyReason.NONE;
        final GatewayHealth health = new GatewayHealth(
                !notReadyReason.isServing() ? "unhealthy" : allUp && isReady ? "healthy" : "degraded",
                notReadyReason.isAcceptingOrders(),
                notReadyReason == NotReadyReason.STOPPING,
                isReady ? null : notReadyReason.name(),
                isReady ? null : notReadyReason.reason(),
                developmentMode,
                developmentMode ? WARNING : null,
                components,
                version,
                Times.now());
        return new HealthReport(notReadyReason.isServing(), health);
    }

    /** Whether the ledger reports that the cluster's history contradicts PostgreSQL's. */
    public boolean isLedgerHistoryLost() {
        return probes.ledger().reports(ledger -> ledger.adapter().reader().historyLost());
    }

    /** Whether this exchange has market data publishers. */
    public boolean hasPublishers() {
        return sources.hasPublishers();
    }

    /** Whether this exchange has an accounts service. */
    public boolean hasAccountsService() {
        return probes.accounts().result().isConfigured();
    }

    /** Whether the instance at this index in the list of accounts services is healthy. */
    public boolean isAccountsInstanceUp(final int instance) {
        return probes.accounts().isUp(instance);
    }

    /** Whether an instance of the accounts service is healthy, and this gateway passes requests to it. */
    public boolean isAccountsServiceUp() {
        return probes.accounts().result().isUp() && !isLedgerHistoryLost();
    }

    /** The ledger's lag and the disk usage of the fullest node, or -1 if unknown. For operators only. */
    public record Figures(long ledgerLagMs, long diskPercent) {}

    public Figures figures() {
        final long diskPercent = nodes.stream()
                .flatMap(node -> node.result().field(NodeHealth::disk).stream())
                .filter(disk -> disk.diskUsedBytes() != null && disk.diskLimitBytes() > 0)
                .mapToLong(disk -> 100 * disk.diskUsedBytes() / disk.diskLimitBytes())
                .max()
                .orElse(-1);
        final ProbeResult<LedgerReport> ledger = probes.ledger().result();
        return new Figures(ledger.field(report -> report.adapter().lagMs()).orElse(-1L), diskPercent);
    }

    private NotReadyReason notReadyReason(final boolean connected) {
        final ReadModelStatus view = sources.readModel().get();
        final List<InstrumentInfo> instruments = sources.instruments().get();
        if (sources.stopping().getAsBoolean()) {
            return NotReadyReason.STOPPING;
        }
        if (view.historyLost()) {
            return NotReadyReason.HISTORY_LOST;
        }
        if (!connected) {
            return NotReadyReason.NO_LEADER;
        }
        if (view.awaitsUpgrade()) {
            return NotReadyReason.AWAITS_UPGRADE;
        }
        if (instruments.isEmpty()) {
            return NotReadyReason.NO_INSTRUMENTS;
        }
        // Only the initial load affects readiness. If the view lags later, reads wait or return stale data, but the
        // gateway stays in service.
        if (!view.loaded()) {
            return NotReadyReason.STARTING;
        }
        if (!view.authorised()) {
            return NotReadyReason.KEY_WITHOUT_ROLE;
        }
        if (nodes.stream().anyMatch(node -> node.result().reports(HealthMonitor::suspendsOrderEntry))) {
            return NotReadyReason.DISKS_FULL;
        }
        if (instruments.stream().noneMatch(InstrumentInfo::isListed)) {
            return NotReadyReason.NO_MARKET_LISTED;
        }
        return instruments.stream().map(InstrumentInfo::status).allMatch(HALTED::contains)
                ? NotReadyReason.MARKETS_HALTED
                : NotReadyReason.NONE;
    }

    private static boolean suspendsOrderEntry(final NodeHealth node) {
        return node.isLeader() && node.disk().orderEntrySuspended();
    }

    private GatewayHealth.Cluster cluster(final ClusterClientStatus session, final boolean connected) {
        final List<GatewayHealth.Member> list = new ArrayList<>();
        int leader = -1;
        long term = -1;
        int up = 0;
        for (int i = 0; i < nodes.size(); i++) {
            final ProbeResult<NodeHealth> node = nodes.get(i).result();
            list.add(member(members.get(i).memberId(), node));
            up += node.isUp() ? 1 : 0;
            // A partitioned leader may not know that it has been replaced, so the highest term wins.
            if (node.isReachable() && node.health().isLeader() && node.health().termOr(-1) >= term) {
                leader = members.get(i).memberId();
                term = node.health().termOr(-1);
            }
        }
        if (leader < 0 && connected) {
            leader = session.leaderMemberId();
            term = session.leadershipTermId();
        }
        if (leader < 0) {
            final Condition down = new Condition(HealthStatus.DOWN, "no leader: a majority of the members must run");
            return new GatewayHealth.Cluster(down, null, null, up, list);
        }
        return new GatewayHealth.Cluster(
                Condition.of(HealthStatus.upOrDegraded(up == nodes.size())), leader, term, up, list);
    }

    private static GatewayHealth.Member member(final int memberId, final ProbeResult<NodeHealth> result) {
        if (!result.isReachable()) {
            return new GatewayHealth.Member(memberId, result.condition(), null, null, null, null, null);
        }
        final NodeHealth node = result.health();
        return new GatewayHealth.Member(
                memberId,
                result.condition(),
                node.role(),
                node.consensus().term(),
                node.consensus().commitPosition(),
                node.journal().lastSequence(),
                node.journal().journalPosition());
    }

    private GatewayHealth.Gateway gateway(final ClusterClientStatus session, final boolean connected) {
        final ReadModelStatus view = sources.readModel().get();
        final GatewayHealth.ReadModel readModel = readModel(view);
        final Condition own = connected
                ? whileConnected(view, readModel.status() == HealthStatus.UP)
                : new Condition(
                        HealthStatus.DOWN,
                        session.problem().isEmpty() ? "no answer from the cluster" : session.problem());
        final HeapHealth heap = HeapMonitor.ofProcess().map(HeapMonitor::health).orElse(null);
        final int binarySessions = sources.binarySessions().getAsInt();
        return new GatewayHealth.Gateway(
                heap != null && heap.degrades(own.status())
                        ? new Condition(HealthStatus.DEGRADED, heap.problem())
                        : own,
                connected ? "connected" : "disconnected",
                session.lastAnswerAgeNs() == Long.MAX_VALUE
                        ? -1
                        : TimeUnit.NANOSECONDS.toMillis(session.lastAnswerAgeNs()),
                session.pendingCommands(),
                sources.restConnections().getAsInt(),
                sources.webSocketConnections().getAsInt(),
                binarySessions < 0 ? "closed" : "open",
                Math.max(0, binarySessions),
                readModel,
                EncodingVersions.LAST,
                heap);
    }

    private Condition whileConnected(final ReadModelStatus view, final boolean isViewHealthy) {
        if (view.loaded() && !view.authorised()) {
            return new Condition(
                    HealthStatus.DOWN,
                    "the cluster accepts no orders from this gateway, because its key has no role: exchange admin "
                            + "principal gateway " + sources.publicKeyHex());
        }
        return new Condition(
                view.historyLost() ? HealthStatus.DOWN : HealthStatus.upOrDegraded(isViewHealthy),
                isViewHealthy ? null : "orders and balances: " + (viewLate ? "behind the journal" : view.problem()));
    }

    private GatewayHealth.ReadModel readModel(final ReadModelStatus view) {
        final boolean isCurrent = view.connected() && view.problem().isEmpty() && !viewLate;
        return new GatewayHealth.ReadModel(
                view.ready() ? HealthStatus.upOrDegraded(isCurrent) : HealthStatus.DOWN,
                view.sequence(),
                Math.max(0, written() - view.sequence()),
                view.lagBytes(),
                view.memberIds(),
                view.live(),
                view.problem().isEmpty() ? null : view.problem());
    }

    private GatewayHealth.Consumer marketData() {
        if (!hasPublishers()) {
            return new GatewayHealth.Consumer(Condition.of(HealthStatus.NOT_CONFIGURED), null, null, null, null);
        }
        final MarketHub.Status feed = sources.feed().get();
        final boolean isStale = feed.isStale();
        final GatewayHealth.Consumer publisher = probes.marketData().describe(written(), marketDataLate);
        Condition condition = publisher.condition();
        if (isStale && condition.status() != HealthStatus.DOWN) {
            condition = new Condition(HealthStatus.DOWN, "the feed is silent");
        } else if (condition.status() == HealthStatus.NOT_CONFIGURED) {
            condition = Condition.of(HealthStatus.UP);
        }
        return new GatewayHealth.Consumer(
                condition,
                publisher.sequence(),
                publisher.lagEvents(),
                publisher.copies(),
                new GatewayHealth.Reception(isStale ? "stale" : "live", feed.journalSequence(), feed.books()));
    }

    private Condition postgres() {
        final ProbeResult<Void> own = probes.postgres().result();
        if (own.isConfigured()) {
            return own.condition();
        }
        return Condition.of(probes.ledger()
                .result()
                .field(ledger -> ledger.adapter().writer().postgres())
                .orElse(HealthStatus.NOT_CONFIGURED));
    }

    /** Reports DeCoin's status as seen by the ledger adapters, since gateways may have no route to the DeCoin node. */
    private GatewayHealth.Decoin decoin() {
        final ProbeResult<LedgerReport> ledger = probes.ledger().result();
        final SettlementHealth settlement =
                ledger.field(LedgerReport::settlement).orElse(null);
        if (settlement == null) {
            final Condition condition = ledger.isConfigured() && !ledger.isReachable()
                    ? new Condition(HealthStatus.UNKNOWN, "unknown, because no ledger adapter responds")
                    : Condition.of(HealthStatus.NOT_CONFIGURED);
            return new GatewayHealth.Decoin(condition, null, null, null);
        }
        final HealthStatus status = settlement.status();
        final String problem = status == HealthStatus.UP || status == HealthStatus.NOT_CONFIGURED
                ? null
                : Objects.requireNonNullElse(settlement.diagnosis().message(), "settlement waits");
        final Long difference = settlement.progress().custodyDifference();
        return new GatewayHealth.Decoin(
                new Condition(status, problem),
                ledger.health().settlementJson(),
                Objects.toString(difference, null),
                difference == null ? null : settlement.progress().pendingTransfers());
    }

    /** Returns the highest journal sequence reported by any source. */
    private long written() {
        long sequence = Math.max(
                sources.cluster().get().lastSequence(),
                sources.readModel().get().sequence());
        for (final Probe<NodeHealth> node : nodes) {
            sequence = Math.max(
                    sequence,
                    node.result()
                            .field(health -> health.journal().lastSequence())
                            .orElse(-1L));
        }
        return sequence;
    }

    /** The probes of all components except the cluster nodes. */
    record Probes(
            Instances<HealthSummary> marketData,
            Instances<LedgerReport> ledger,
            Instances<HealthSummary> accounts,
            Probe<Void> postgres,
            Probe<Void> redis) {
        List<Probe<?>> all() {
            final List<Probe<?>> all = new ArrayList<>(marketData.probes());
            all.addAll(ledger.probes());
            all.addAll(accounts.probes());
            all.add(postgres);
            all.add(redis);
            return all;
        }
    }
}
