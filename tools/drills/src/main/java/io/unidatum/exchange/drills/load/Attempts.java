package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.drills.history.HistoryRecorder;
import io.unidatum.exchange.drills.history.Invocation;
import io.unidatum.exchange.drills.history.Kind;
import io.unidatum.exchange.drills.history.RecordedResponse;
import io.unidatum.exchange.drills.history.SeenOrder;
import io.unidatum.exchange.runtime.verdict.Acknowledgements;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Sends and retries requests, and records them in the history. An in-doubt request is retried with the same key for as
 * long as the exchange is guaranteed to remember it; after that, its outcome stays unknown. Retries use the same
 * gateway while it is available, because read-your-writes holds per gateway. Thread safe.
 */
final class Attempts {
    private static final long PAUSE_MS = 100;

    private final List<Line> lines;
    private final GatewayRestarts restarts;
    private final Counts counts;
    private final Acknowledgements acknowledgements;
    private final HistoryRecorder history;
    private final ScheduledExecutorService clock;

    Attempts(
            final List<Line> lines,
            final GatewayRestarts restarts,
            final Counts counts,
            final Acknowledgements acknowledgements,
            final HistoryRecorder history,
            final ScheduledExecutorService clock) {
        this.lines = List.copyOf(lines);
        this.restarts = restarts;
        this.counts = counts;
        this.acknowledgements = acknowledgements;
        this.history = history;
        this.clock = clock;
    }

    /** The state of one attempt to send a request on a line. */
    private record Attempt(
            LoadCall call,
            SharedOrders orders,
            Runnable done,
            Invocation invocation,
            long invokedNs,
            int line,
            boolean inDoubt) {
        Attempt again(final int nextLine, final boolean doubt) {
            return new Attempt(call, orders, done, invocation, invokedNs, nextLine, inDoubt || doubt);
        }
    }

    /** Sends a request, and calls {@code done} after its final response. */
    void send(final LoadCall call, final SharedOrders orders, final Runnable done) {
        counts.sent();
        final int line = lineFor(way -> way.carries(call.request().kind()), call.client() % lines.size());
        final Invocation invocation = history.invoke(
                "c" + call.client(), restarts.label(lines.get(line).gateway()), call.account(), call.request());
        send(new Attempt(call, orders, done, invocation, System.nanoTime(), line, false));
    }

    private void send(final Attempt attempt) {
        lines.get(attempt.line()).send(attempt.call()).thenAccept(reply -> {
            try {
                onReply(attempt, reply);
            } catch (final RuntimeException ex) {
                complete(attempt, AttemptResult.without(AttemptResult.Result.IN_DOUBT, ex.toString()));
            }
        });
    }

    /** Returns the next suitable line, starting at {@code first} and preferring lines whose gateway is available. */
    private int lineFor(final Predicate<Line> isFit, final int first) {
        int fit = first;
        for (int i = lines.size() - 1; i >= 0; i--) {
            final int candidate = (first + i) % lines.size();
            final Line line = lines.get(candidate);
            if (isFit.test(line)
                    && (restarts.isAvailable(line.gateway())
                            || !isFit.test(lines.get(fit))
                            || !restarts.isAvailable(gateway(fit)))) {
                fit = candidate;
            }
        }
        return fit;
    }

    private String gateway(final int line) {
        return lines.get(line).gateway();
    }

    private void onReply(final Attempt attempt, final AttemptResult reply) {
        final boolean unreachable = reply.result() == AttemptResult.Result.UNREACHABLE;
        final boolean inDoubt = reply.result() == AttemptResult.Result.IN_DOUBT;
        final boolean isOpen =
                unreachable || inDoubt || (attempt.inDoubt() && reply.result() == AttemptResult.Result.REFUSED);
        if (!isOpen || !attempt.call().isCommand()) {
            complete(attempt, reply);
            return;
        }
        counts.retried(reply.code());
        if (System.nanoTime() - attempt.invokedNs() > lines.get(attempt.line()).retryWindowNs()) {
            complete(attempt, reply);
            return;
        }
        try {
            clock.schedule(() -> again(attempt, inDoubt), PAUSE_MS, TimeUnit.MILLISECONDS);
        } catch (final RejectedExecutionException ex) {
            complete(attempt, reply);
        }
    }

    private void again(final Attempt attempt, final boolean inDoubt) {
        final Line line = lines.get(attempt.line());
        final int next = restarts.isAvailable(line.gateway())
                ? attempt.line()
                : lineFor(way -> way.repeats(line), (attempt.line() + 1) % lines.size());
        send(attempt.again(next, inDoubt));
    }

    private void complete(final Attempt attempt, final AttemptResult reply) {
        final LoadCall call = attempt.call();
        final boolean unknown = reply.result() == AttemptResult.Result.IN_DOUBT
                || (attempt.inDoubt()
                        && reply.result() != AttemptResult.Result.ACCEPTED
                        && reply.result() != AttemptResult.Result.REJECTED);
        if (reply.result() == AttemptResult.Result.ACCEPTED) {
            attempt.invocation().ok(reply.response());
            if (call.isCommand()) {
                remember(call, attempt.orders(), reply.response());
            }
        } else if (unknown) {
            attempt.invocation().unknown(reply.code());
        } else {
            attempt.invocation().failed(reply.code());
            forget(call, attempt.orders(), reply.code());
        }
        if (reply.result() == AttemptResult.Result.ACCEPTED && call.request().kind() == Kind.NEW) {
            acknowledgements.add(attempt.invokedNs(), System.nanoTime());
        }
        counts.completed(reply, unknown);
        attempt.done().run();
    }

    private static void remember(final LoadCall call, final SharedOrders orders, final RecordedResponse response) {
        orders.seen(response.sequence());
        final SeenOrder order = response.order();
        if (!order.isOpen()) {
            orders.closed(call.target().clientOrderId());
        } else if (call.request().kind() == Kind.NEW) {
            orders.acknowledged(call.target().clientOrderId(), order.orderId());
        }
    }

    private static void forget(final LoadCall call, final SharedOrders orders, final String code) {
        final boolean isClosed = code.endsWith("ORDER_CLOSED")
                || (code.endsWith("UNKNOWN_ORDER") && call.request().orderId() != 0);
        if (call.request().kind() == Kind.NEW || isClosed) {
            orders.closed(call.target().clientOrderId());
        }
    }
}
