package io.unidatum.exchange.network;

import io.unidatum.exchange.network.NodeException.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Repeats the calls of a request that met a transient failure, within the bounds of {@link Retries}. An unrecognised
 * error counts as transient at first, and as permanent if the last two attempts both meet one. Thread safe.
 */
record RetryingTransport(RpcTransport transport) {
    /** See {@link RpcTransport#exchange}. */
    <T> List<RpcReply<T>> exchange(final JsonRpc.ResultReader<T> reader, final List<RpcCall> calls, final long maxBytes)
            throws NodeException {
        final Retries retries = new Retries();
        final List<RpcReply<T>> replies = new ArrayList<>(Collections.nCopies(calls.size(), null));
        List<Integer> open = IntStream.range(0, calls.size()).boxed().toList();
        while (true) {
            final List<RpcReply<T>> latest;
            try {
                latest =
                        transport.exchange(reader, open.stream().map(calls::get).toList(), maxBytes);
            } catch (final NodeException ex) {
                if (isWorthRepeating(ex, open.size()) && retries.awaitNext()) {
                    continue;
                }
                throw ex;
            }
            final List<Integer> failed = new ArrayList<>();
            for (int i = 0; i < open.size(); i++) {
                final int index = open.get(i);
                final RpcReply<T> reply = latest.get(i);
                if (reply.succeeded() || !reply.failure().isTransient()) {
                    replies.set(index, reply);
                } else {
                    replies.set(index, unanswered(calls.get(index), replies.get(index), reply));
                    failed.add(index);
                }
            }
            if (failed.isEmpty() || !retries.awaitNext()) {
                if (open.size() > 1) {
                    checkBatch(reader, calls, replies, maxBytes);
                }
                return replies;
            }
            open = failed;
        }
    }

    /**
     * A provider may refuse a long batch call by call, in words of its own. So the first call with an unrecognised
     * error is sent alone.
     *
     * @throws NodeException if it then has another outcome, so that {@link JsonRpc} sends a smaller batch.
     */
    private <T> void checkBatch(
            final JsonRpc.ResultReader<T> reader,
            final List<RpcCall> calls,
            final List<RpcReply<T>> replies,
            final long maxBytes)
            throws NodeException {
        for (int i = 0; i < calls.size(); i++) {
            final NodeException inBatch = replies.get(i).failure();
            if (inBatch != null && inBatch.isUnrecognised(calls.get(i).method())) {
                final RpcReply<T> alone = transport
                        .exchange(reader, List.of(calls.get(i)), maxBytes)
                        .get(0);
                if (alone.succeeded() || !alone.failure().rpcError().equals(inBatch.rpcError())) {
                    throw inBatch;
                }
                return;
            }
        }
    }

    /**
     * Timeouts, rate limits and size limits are left to {@link JsonRpc}, which sends smaller batches. So is a malformed
     * response to a batch, since that is how some nodes reject a long one.
     */
    private static boolean isWorthRepeating(final NodeException failure, final int size) {
        return failure.isUnserved() || failure.kind() == Kind.MALFORMED && size == 1;
    }

    /** Returns the reply that stands unless a later attempt succeeds. {@code earlier} is null after the first. */
    private static <T> RpcReply<T> unanswered(final RpcCall call, final RpcReply<T> earlier, final RpcReply<T> latest) {
        return earlier != null
                        && earlier.failure().isUnrecognised(call.method())
                        && latest.failure().isUnrecognised(call.method())
                ? RpcReply.failed(latest.failure().asPermanent())
                : latest;
    }
}
