package io.unidatum.exchange.node.standby;

import io.unidatum.exchange.node.ExchangeNodeContext;
import io.unidatum.exchange.node.archive.PositionFile;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.JsonRequest;
import io.unidatum.exchange.runtime.JsonResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log positions at which the events of the first site's nodes end. A node reports its position when it restarts
 * after a revocation, so the position is final. A leader records the position before it acknowledges a command. A copy
 * that reaches the positions of all nodes therefore lacks no acknowledged change. Thread safe.
 */
public final class FinalPositions {
    static final String PATH = "/internal/standby/final-position";

    private static final Logger LOGGER = LoggerFactory.getLogger(FinalPositions.class);

    private final int members;
    private final Map<Long, Long> positions = new ConcurrentHashMap<>();

    FinalPositions(final int members) {
        this.members = members;
    }

    /**
     * Reports the position of a node that will never run again. Blocks. A failure only makes the takeover cancel the
     * open orders.
     *
     * @param standbys their endpoints, as host:port.
     */
    public static void report(final ExchangeNodeContext node, final List<String> standbys) {
        final JsonClient client = JsonClient.patient();
        for (final String standby : standbys) {
            try {
                final Optional<PositionFile> file = PositionFile.open(node.clusterDir());
                if (file.isPresent()) {
                    client.get(
                            standby,
                            PATH + "?member=" + node.memberId + "&position="
                                    + file.get().eventsEnd());
                }
            } catch (final IOException ex) {
                LOGGER.info("event=final_position_not_reported standby={} reason=\"{}\"", standby, ex.getMessage());
            }
        }
    }

    JsonResponse accept(final JsonRequest request) {
        positions.merge(
                request.required("member", 0, members - 1), request.required("position", 0, Long.MAX_VALUE), Math::max);
        return JsonResponse.ok(Map.of());
    }

    /** Whether every node has reported, and none has events beyond a position. */
    boolean areWithin(final long copied) {
        return positions.size() == members && positions.values().stream().allMatch(position -> position <= copied);
    }
}
