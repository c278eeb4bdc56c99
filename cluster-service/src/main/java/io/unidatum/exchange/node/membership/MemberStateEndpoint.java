package io.unidatum.exchange.node.membership;

import io.aeron.cluster.RecordingLog;
import io.unidatum.exchange.runtime.JsonEndpoint;
import io.unidatum.exchange.runtime.JsonRequest;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Serves this node's {@link MemberState} to other members and to backups. Thread safe. */
public final class MemberStateEndpoint implements JsonEndpoint {
    private final int memberId;
    private final Path clusterDir;
    private final Supplier<NodeHealth> health;
    private final BooleanSupplier isHistoryReliable;

    /**
     * Creates the endpoint.
     *
     * @param health supplies the fields of the node's {@code /health} response.
     */
    public MemberStateEndpoint(
            final LocalMember self, final Supplier<NodeHealth> health, final BooleanSupplier isHistoryReliable) {
        memberId = self.memberId();
        clusterDir = self.clusterDir();
        this.health = health;
        this.isHistoryReliable = isHistoryReliable;
    }

    @Override
    public JsonResponse respond(final JsonRequest request) {
        if (!isHistoryReliable.getAsBoolean()) {
            return JsonResponse.error(503, "UNAVAILABLE", "this node's files are damaged or have not been checked yet");
        }
        return JsonResponse.ok(
                MemberState.of(memberId, health.get(), entries(clusterDir)).toMap());
    }

    /** Reads the entries of a recording log, even while it is being written; empty if the file is missing. */
    static List<RecordingLog.Entry> entries(final Path clusterDir) {
        if (!Files.exists(clusterDir.resolve(RecordingLog.RECORDING_LOG_FILE_NAME))) {
            return List.of();
        }
        try (RecordingLog log = new RecordingLog(clusterDir.toFile(), false)) {
            return List.copyOf(log.entries());
        }
    }
}
