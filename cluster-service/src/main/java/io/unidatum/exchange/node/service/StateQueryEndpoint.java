package io.unidatum.exchange.node.service;

import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.JsonEndpoint;
import io.unidatum.exchange.runtime.JsonRequest;
import io.unidatum.exchange.runtime.JsonResponse;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Serves {@link StateQuery state queries} on the status port. They bypass the Raft log, so they need no leader and cost
 * nothing on replay.
 *
 * <p>Monitoring systems can reach this port, and must not see customers' data. A query that selects accounts therefore
 * needs an operator's signature of a random challenge, which a 401 response supplies. Thread safe.
 */
public final class StateQueryEndpoint implements JsonEndpoint {
    private static final long CHALLENGE_LIFETIME_NS = TimeUnit.MINUTES.toNanos(1);

    private final StateQueries queries;
    private final OperatorKeys operators;
    private final NanoClock clock;
    private String challenge;
    private long challengeExpiryNs;

    public StateQueryEndpoint(final StateQueries queries, final OperatorKeys operators, final NanoClock clock) {
        this.queries = queries;
        this.operators = operators;
        this.clock = clock;
    }

    @Override
    public JsonResponse respond(final JsonRequest request) throws InterruptedException, ExecutionException {
        final StateQuery query = StateQuery.parse(request.query());
        final long minSequence = request.number("min_sequence", 0, 0, Long.MAX_VALUE);
        if (query.selectsAccounts()) {
            final String current = challenge();
            final byte[] key = hex(request, "key");
            if (!Ed25519Key.verify(key, StateQuery.signedMessage(current), hex(request, "signature"))) {
                return new JsonResponse(401, Map.of("challenge", current));
            }
            if (!operators.contains(key)) {
                // A node that is still starting may not know the key yet.
                return queries.execute(StateQuery.REFERENCE_DATA, minSequence).isEmpty() || operators.contains(key)
                        ? unavailable()
                        : JsonResponse.error(403, "NOT_AUTHORISED", "this is not the key of an enabled operator");
            }
        }
        return queries.execute(query, minSequence).map(JsonResponse::ok).orElseGet(StateQueryEndpoint::unavailable);
    }

    private synchronized String challenge() {
        final long nowNs = clock.nanoTime();
        if (challenge == null || nowNs - challengeExpiryNs >= 0) {
            challenge = UUID.randomUUID().toString();
            challengeExpiryNs = nowNs + CHALLENGE_LIFETIME_NS;
        }
        return challenge;
    }

    private static byte[] hex(final JsonRequest request, final String name) {
        return HexFormat.of().parseHex(request.query().getOrDefault(name, ""));
    }

    private static JsonResponse unavailable() {
        return JsonResponse.error(503, "UNAVAILABLE", "this node is busy, or is catching up with the log");
    }
}
