package io.unidatum.exchange.gateway.ops.health;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.HeapHealth;
import java.util.List;

/**
 * A gateway's {@code /health} response, which covers the whole exchange. Null fields are omitted.
 *
 * @param status {@code healthy}, {@code degraded} or {@code unhealthy}.
 * @param code identifies the reason why the gateway is not fully ready; null if it is.
 */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
public record GatewayHealth(
        String status,
        boolean acceptingOrders,
        boolean stopping,
        String code,
        String reason,
        boolean developmentMode,
        String warning,
        Components components,
        String version,
        String time) {
    /** A component's status, and the reason if it is not UP. */
    public record Condition(HealthStatus status, String problem) {
        static Condition of(final HealthStatus status) {
            return new Condition(status, null);
        }
    }

    /** The components of the exchange, as this gateway sees them. */
    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    public record Components(
            Cluster cluster,
            Gateway gateway,
            Consumer marketData,
            Consumer ledger,
            Condition postgres,
            Condition redis,
            Decoin decoin) {
        /** The JSON names of the components, in order. */
        public static final List<String> NAMES =
                List.of("cluster", "gateway", "market_data", "ledger", "postgres", "redis", "decoin");

        /** Returns the condition of the component with the given JSON name, or null if there is none. */
        public Condition condition(final String name) {
            return switch (name) {
                case "cluster" -> cluster.condition;
                case "gateway" -> gateway.condition;
                case "market_data" -> marketData.condition;
                case "ledger" -> ledger.condition;
                case "postgres" -> postgres;
                case "redis" -> redis;
                case "decoin" -> decoin.condition;
                default -> null;
            };
        }
    }

    /** The cluster. {@code leader} is a member id, or an explicit null if there is no leader. */
    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    public record Cluster(
            @JsonUnwrapped Condition condition,
            @JsonInclude(JsonInclude.Include.ALWAYS) Integer leader,
            Long term,
            int membersUp,
            List<Member> members) {}

    /** A cluster member. An unreachable one has only its id and condition. */
    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    public record Member(
            int memberId,
            @JsonUnwrapped Condition condition,
            String role,
            Long term,
            Long commitPosition,
            Long lastSequence,
            Long journalPosition) {}

    /**
     * The gateway itself.
     *
     * @param lastAnswerMs the age of the cluster's last response, or -1 without one.
     * @param knownEncodingVersion the newest that its build supports.
     */
    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    public record Gateway(
            @JsonUnwrapped Condition condition,
            String session,
            long lastAnswerMs,
            int pendingCommands,
            int restConnections,
            int websocketConnections,
            String binaryPort,
            int binarySessions,
            ReadModel readModel,
            int knownEncodingVersion,
            HeapHealth heap) {}

    /**
     * The gateway's view of orders and balances.
     *
     * @param members the members whose archives it can replay.
     * @param live whether it receives the journal live from the leader.
     */
    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    public record ReadModel(
            HealthStatus status,
            long sequence,
            long lagEvents,
            long lagBytes,
            List<Integer> members,
            boolean live,
            String problem) {}

    /**
     * A consumer of the journal, represented by its best instance.
     *
     * @param copies null if there is only one instance.
     * @param reception has values only for market data.
     */
    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    public record Consumer(
            @JsonUnwrapped Condition condition,
            Long sequence,
            Long lagEvents,
            List<Instance> copies,
            @JsonUnwrapped Reception reception) {}

    /** One of several instances of a consumer. */
    public record Instance(@JsonUnwrapped Condition condition, String role, Long sequence) {}

    /** The market data that this gateway receives. {@code feed} is {@code live} or {@code stale}. */
    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    public record Reception(String feed, Long feedSequence, Integer books) {}

    /**
     * The status of DeCoin settlement. {@code settlement} is copied verbatim from the ledger adapter's health response,
     * whatever the adapter's version.
     */
    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    public record Decoin(
            @JsonUnwrapped Condition condition,
            JsonNode settlement,
            String custodyDifference,
            Integer pendingTransfers) {}
}
