package io.unidatum.exchange.gateway.ops.health;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.ClusterClientStatus;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.view.Instrument;
import io.unidatum.exchange.gateway.core.view.ReadModelStatus;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.heap.HeapMonitor;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Probes the components and builds the health report. One thread calls {@link #poll()} about once a second; any thread
 * may call {@link #report()}.
 */
public final class HealthMonitor {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final long MAX_RESPONSE_AGE_NS = TimeUnit.SECONDS.toNanos(3);
    private static final Set<InstrumentStatus> HALTED =
            EnumSet.of(InstrumentStatus.HALTED, InstrumentStatus.CANCEL_ONLY);
    private static final String WARNING =
            "development mode: anybody who reaches this gateway can trade with the test accounts without "
                    + "credentials";

    private final Sources sources;
    private final List<MemberEndpoints> members;
    private final List<Probe> nodes;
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
            Supplier<List<Instrument>> instruments,
            IntSupplier restConnections,
            IntSupplier webSocketConnections,
            IntSupplier binarySessions,
            BooleanSupplier stopping,
            String publicKeyHex) {}

    HealthMonitor(
            final Sources sources,
            final List<MemberEndpoints> members,
            final List<Probe> nodes,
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

    /** Probes every component that has no probe in flight. */
    public void poll() {
        nodes.forEach(Probe::poll);
        probes.poll();
        final long nowNs = System.nanoTime();
        final long written = written();
        marketDataLate = marketDataLag.isLate(probes.marketData().result().number("sequence"), written, nowNs);
        ledgerLate = ledgerLag.isLate(probes.ledger().result().number("sequence"), written, nowNs);
        viewLate = viewLag.isLate(sources.readModel().get().sequence(), written, nowNs);
    }

    public HealthReport report() {
        final ClusterClientStatus session = sources.cluster().get();
        final boolean connected = session.connected() && session.lastAnswerAgeNs() < MAX_RESPONSE_AGE_NS;
        final NotReadyReason notReadyReason = notReadyReason(connected);

        final ObjectNode components = Json.object();
        components.set("cluster", cluster(session, connected));
        components.set("gateway", gateway(session, connected));
        components.set("market_data", marketData());
        components.set("ledger", consumer(probes.ledger(), ledgerLate));
        components.set("postgres", postgres());
        components.set("redis", component(probes.redis().result()));
        components.set("decoin", decoin());

        boolean allUp = true;
        for (final var component : components) {
            final String status = component.path("status").asText();
            allUp &= "UP".equals(status) || "NOT_CONFIGURED".equals(status);
        }
        final ObjectNode json = Json.object();
        json.put(
                "status",
                !notReadyReason.isServing()
                        ? "unhealthy"
                        : allUp && notReadyReason == NotReadyReason.NONE ? "healthy" : "degraded");
        json.put("accepting_orders", notReadyReason.isAcceptingOrders());
        json.put("stopping", notReadyReason == NotReadyReason.STOPPING);
        if (notReadyReason != NotReadyReason.NONE) {
            json.put("code", notReadyReason.name()).put("reason", notReadyReason.reason());
        }
        json.put("development_mode", developmentMode);
        if (developmentMode) {
            json.put("warning", WARNING);
        }
        json.set("components", components);
        json.put("version", version);
        json.put("time", Times.now());
        return new HealthReport(notReadyReason.isAcceptingOrders(), notReadyReason.isServing(), json);
    }

    /** Whether the ledger reports that the cluster's history contradicts PostgreSQL's. */
    public boolean isLedgerHistoryLost() {
        return probes.ledger().reports("historyLost");
    }

    /** Whether this exchange has an accounts service. */
    public boolean hasAccountsService() {
        return !ProbeResult.NOT_CONFIGURED.equals(probes.accounts().result());
    }

    /** Whether an instance of the accounts service is healthy, and this gateway passes requests to it. */
    public boolean isAccountsServiceUp() {
        return probes.accounts().result().isUp() && !isLedgerHistoryLost();
    }

    /** The ledger's lag and the disk usage of the fullest node, or -1 if unknown. For operators only. */
    public record Figures(long ledgerLagMs, long diskPercent) {}

    public Figures figures() {
        final long diskPercent = nodes.stream()
                .map(Probe::result)
                .filter(node -> node.number("diskLimitBytes") > 0)
                .mapToLong(node -> 100 * node.number("diskUsedBytes") / node.number("diskLimitBytes"))
                .max()
                .orElse(-1);
        return new Figures(probes.ledger().result().number("lagMs"), diskPercent);
    }

    private NotReadyReason notReadyReason(final boolean connected) {
        final ReadModelStatus view = sources.readModel().get();
        final List<Instrument> instruments = sources.instruments().get();
        if (sources.stopping().getAsBoolean()) {
            return NotReadyReason.STOPPING;
        }
        if (view.historyLost()) {
            return NotReadyReason.HISTORY_LOST;
        }
        if (!connected) {
            return NotReadyReason.NO_LEADER;
        }
        if (instruments.isEmpty()) {
            return NotReadyReason.NO_INSTRUMENTS;
        }
        // Only the initial load counts. If the view lags later, reads are stale or wait, but the gateway stays in
        // service.
        if (!view.loaded()) {
            return NotReadyReason.STARTING;
        }
        if (!view.authorised()) {
            return NotReadyReason.KEY_WITHOUT_ROLE;
        }
        if (nodes.stream()
                .map(Probe::result)
                .anyMatch(node -> isLeader(node)
                        && node.facts().path("orderEntrySuspended").asBoolean())) {
            return NotReadyReason.DISKS_FULL;
        }
        return instruments.stream().map(Instrument::status).allMatch(HALTED::contains)
                ? NotReadyReason.MARKETS_HALTED
                : NotReadyReason.NONE;
    }

    private static boolean isLeader(final ProbeResult node) {
        return "LEADER".equals(node.text("role"));
    }

    private ObjectNode cluster(final ClusterClientStatus session, final boolean connected) {
        final ArrayNode list = Json.array();
        long leader = -1;
        long term = -1;
        int up = 0;
        for (int i = 0; i < nodes.size(); i++) {
            final ProbeResult node = nodes.get(i).result();
            final ObjectNode member = list.addObject();
            member.put("member_id", members.get(i).memberId());
            member.put("status", node.status());
            if (!node.problem().isEmpty()) {
                member.put("problem", node.problem());
            }
            if (!node.isReachable()) {
                continue;
            }
            up += node.isUp() ? 1 : 0;
            member.put("role", node.text("role"));
            for (final String fact : List.of("term", "commitPosition", "lastSequence", "journalPosition")) {
                if (node.facts().has(fact)) {
                    member.set(snakeCase(fact), node.facts().get(fact));
                }
            }
            // A partitioned leader may not know that it has been replaced, so the highest term wins.
            if (isLeader(node) && node.number("term") >= term) {
                leader = members.get(i).memberId();
                term = node.number("term");
            }
        }
        if (leader < 0 && connected) {
            leader = session.leaderMemberId();
            term = session.leadershipTermId();
        }
        final ObjectNode json = Json.object();
        json.put("status", leader < 0 ? "DOWN" : up == nodes.size() ? "UP" : "DEGRADED");
        if (leader < 0) {
            json.putNull("leader").put("problem", "no leader: a majority of the members must run");
        } else {
            json.put("leader", leader).put("term", term);
        }
        json.put("members_up", up);
        json.set("members", list);
        return json;
    }

    private ObjectNode gateway(final ClusterClientStatus session, final boolean connected) {
        final ReadModelStatus view = sources.readModel().get();
        final boolean isViewHealthy =
                view.ready() && view.connected() && view.problem().isEmpty() && !viewLate;
        final ObjectNode json = Json.object();
        final boolean isUnauthorised = view.loaded() && !view.authorised();
        json.put(
                "status",
                !connected || isUnauthorised || view.historyLost() ? "DOWN" : isViewHealthy ? "UP" : "DEGRADED");
        json.put("session", connected ? "connected" : "disconnected");
        if (!connected) {
            json.put("problem", session.problem().isEmpty() ? "no answer from the cluster" : session.problem());
        } else if (isUnauthorised) {
            json.put(
                    "problem",
                    "the cluster accepts no orders from this gateway, because its key has no role: exchange admin "
                            + "principal gateway " + sources.publicKeyHex());
        } else if (!isViewHealthy) {
            json.put("problem", "orders and balances: " + (viewLate ? "behind the journal" : view.problem()));
        }
        json.put(
                "last_answer_ms",
                session.lastAnswerAgeNs() == Long.MAX_VALUE
                        ? -1
                        : TimeUnit.NANOSECONDS.toMillis(session.lastAnswerAgeNs()));
        json.put("pending_commands", session.pendingCommands());
        json.put("rest_connections", sources.restConnections().getAsInt());
        json.put("websocket_connections", sources.webSocketConnections().getAsInt());
        final int binarySessions = sources.binarySessions().getAsInt();
        json.put("binary_port", binarySessions < 0 ? "closed" : "open");
        json.put("binary_sessions", Math.max(0, binarySessions));
        final ObjectNode model = json.putObject("read_model");
        model.put("status", isViewHealthy ? "UP" : view.ready() ? "DEGRADED" : "DOWN");
        model.put("sequence", view.sequence());
        model.put("lag_events", Math.max(0, written() - view.sequence()));
        model.put("lag_bytes", view.lagBytes());
        final ArrayNode from = model.putArray("members");
        view.memberIds().forEach(from::add);
        if (!view.problem().isEmpty()) {
            model.put("problem", view.problem());
        }
        HeapMonitor.ofProcess().ifPresent(heap -> addHeap(json, heap));
        return json;
    }

    private static void addHeap(final ObjectNode json, final HeapMonitor heap) {
        final Map<String, Object> fields =
                new HashMap<>(Map.of("status", json.path("status").asText()));
        heap.addTo(fields);
        json.setAll(MAPPER.<ObjectNode>valueToTree(fields));
    }

    private ObjectNode marketData() {
        final MarketHub.Status feed = sources.feed().get();
        final ObjectNode json = consumer(probes.marketData(), marketDataLate);
        json.put("feed", feed.isStale() ? "stale" : "live");
        json.put("feed_sequence", feed.journalSequence());
        json.put("books", feed.books());
        if (feed.isStale() && !"DOWN".equals(json.path("status").asText())) {
            json.put("status", "DOWN").put("problem", "the feed is silent");
        } else if ("NOT_CONFIGURED".equals(json.path("status").asText())) {
            json.put("status", "UP");
        }
        return json;
    }

    private ObjectNode consumer(final Instances instances, final boolean late) {
        final ProbeResult result = instances.result();
        final ObjectNode json = component(result);
        if (result.isReachable() && result.number("sequence") >= 0) {
            json.put("sequence", result.number("sequence"));
            json.put("lag_events", Math.max(0, written() - result.number("sequence")));
            if (late && result.isUp()) {
                json.put("status", "DEGRADED").put("problem", "more than 3 s behind the journal");
            }
        }
        instances.describe(json);
        return json;
    }

    private ObjectNode postgres() {
        final ProbeResult own = probes.postgres().result();
        if (!"NOT_CONFIGURED".equals(own.status())) {
            return component(own);
        }
        return reported(probes.ledger().result().facts().path("postgres"));
    }

    /** Reports DeCoin's status as seen by the ledger adapters, since gateways may have no route to the DeCoin node. */
    private ObjectNode decoin() {
        final ProbeResult ledger = probes.ledger().result();
        final var settlement = ledger.facts().path("decoin");
        final ObjectNode json = Json.object();
        if (!settlement.isObject()) {
            final boolean isSilent = !ledger.isReachable() && !"NOT_CONFIGURED".equals(ledger.status());
            json.put("status", isSilent ? "UNKNOWN" : "NOT_CONFIGURED");
            if (isSilent) {
                json.put("problem", "unknown, because no ledger adapter responds");
            }
            return json;
        }
        final String status = settlement.path("status").asText("UP");
        json.put("status", status);
        if (!"UP".equals(status) && !"NOT_CONFIGURED".equals(status)) {
            json.put("problem", settlement.path("message").asText("settlement waits"));
        }
        json.set("settlement", settlement);
        if (settlement.has("custodyDifference")) {
            json.put("custody_difference", settlement.path("custodyDifference").asText());
            json.put("pending_transfers", settlement.path("pendingTransfers").asInt());
        }
        return json;
    }

    private static ObjectNode reported(final com.fasterxml.jackson.databind.JsonNode node) {
        final String status =
                node.isTextual() ? node.asText() : node.path("status").asText("NOT_CONFIGURED");
        return Json.object().put("status", status);
    }

    private static ObjectNode component(final ProbeResult result) {
        final ObjectNode json = Json.object().put("status", result.status());
        if (!result.problem().isEmpty()) {
            json.put("problem", result.problem());
        }
        return json;
    }

    /** Returns the highest journal sequence reported by any source. */
    private long written() {
        long sequence = Math.max(
                sources.cluster().get().lastSequence(),
                sources.readModel().get().sequence());
        for (final Probe node : nodes) {
            sequence = Math.max(sequence, node.result().number("lastSequence"));
        }
        return sequence;
    }

    private static String snakeCase(final String name) {
        return name.replaceAll("([A-Z])", "_$1").toLowerCase(java.util.Locale.ROOT);
    }

    /** The probes of all components except the cluster nodes. */
    record Probes(Instances marketData, Instances ledger, Instances accounts, Probe postgres, Probe redis) {
        void poll() {
            marketData.poll();
            ledger.poll();
            accounts.poll();
            postgres.poll();
            redis.poll();
        }
    }
}
