package io.unidatum.exchange.cli.replay;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.rest.TopOfBook;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.VertxRestDriver;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends a recording to the exchange with several requests in flight, and processes the responses in request order. This
 * yields the exact book after every message without waiting for each round trip. Not thread safe.
 */
final class Replayer {
    private static final int PRINTED = 20;
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    /** A key is remembered for 25 s, and the last attempt is valid for another 10 s. */
    private static final long IN_DOUBT_NS = TimeUnit.SECONDS.toNanos(14);

    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Queue<Sent> inFlight = new ArrayDeque<>();
    private final ReplayOptions options;
    /** An ordered driver, because each row of the file depends on those before it. */
    private final VertxRestDriver client;

    private final Translator translator;
    private final ReplayedBook book;
    private final TopStream stream;
    private final PrintWriter out;
    private LobsterBook bookFile;
    private BookRow seed;
    private long messages;
    private long requests;
    private long skipped;
    private long refused;
    private long outOfOrder;
    private long lastSequence;
    private long rowsCompared;
    private long rowsDiffering;
    private long progressDueNs;
    private long sendDueNs;

    private record Sent(long row, ReplayStep step, CompletableFuture<RestResponse> response, long timeNs) {
        Sent(final long row, final ReplayStep step, final CompletableFuture<RestResponse> response) {
            this(row, step, response, System.nanoTime());
        }
    }

    Replayer(
            final ReplayOptions options,
            final VertxRestDriver client,
            final Translator translator,
            final ReplayedBook book,
            final TopStream stream,
            final PrintWriter out) {
        this.options = options;
        this.client = client;
        this.translator = translator;
        this.book = book;
        this.stream = stream;
        this.out = out;
    }

    /**
     * Runs the replay.
     *
     * @throws UserError if a file is malformed or the exchange stops responding.
     */
    ReplayResult run() throws IOException {
        try (LobsterMessages file = new LobsterMessages(options.messages());
                LobsterBook rows =
                        options.book() == null ? null : new LobsterBook(options.book(), options.sizeUnit())) {
            bookFile = rows;
            if (rows != null) {
                seedBook();
            }
            final long startNs = System.nanoTime();
            progressDueNs = startNs + PROGRESS_NS;
            sendDueNs = startNs;
            for (LobsterMessage message = file.next(); message != null; message = file.next()) {
                messages++;
                // The first book row already reflects the first message, so the seed includes its effect.
                final boolean seeded = rows != null && message.row() == 1;
                send(message.row(), seeded ? ReplayStep.NOTHING : translator.step(message));
            }
            drain();
            if (rows != null && rows.next() != null) {
                throw new UserError(
                        options.book() + " has more rows than " + options.messages() + ": they do not belong together");
            }
            return new ReplayResult(
                    messages,
                    requests,
                    skipped,
                    translator.unknownOrders(),
                    refused,
                    outOfOrder,
                    rowsCompared,
                    rowsDiffering,
                    System.nanoTime() - startNs);
        }
    }

    private void seedBook() {
        seed = bookFile.next();
        if (seed == null) {
            throw new UserError(options.book() + " is empty");
        }
        for (final ReplayStep step : translator.seed(seed)) {
            send(0, step);
        }
        drain();
        if (refused > 0) {
            throw new UserError("the first row of " + options.book() + " could not be seeded: see above");
        }
    }

    private void send(final long row, final ReplayStep step) {
        while (inFlight.size() >= options.window() || !isReady(step)) {
            completeOldest();
        }
        if (step.kind() == ReplayStep.Kind.NONE) {
            skipped++;
            inFlight.add(new Sent(row, step, null));
            return;
        }
        if (step.kind() == ReplayStep.Kind.REDUCE && step.order().orderId() == null) {
            // The order was rejected, which has already been reported.
            inFlight.add(new Sent(row, ReplayStep.NOTHING, null));
            return;
        }
        pace();
        requests++;
        inFlight.add(new Sent(row, step, client.send(request(step))));
    }

    /** An amendment needs the exchange's order id, so it must wait for the response to the order. */
    private boolean isReady(final ReplayStep step) {
        return step.kind() != ReplayStep.Kind.REDUCE || step.order().orderId() != null || inFlight.isEmpty();
    }

    private static RestRequest request(final ReplayStep step) {
        final RestRequest request = step.request();
        return step.kind() == ReplayStep.Kind.REDUCE
                ? new RestRequest(
                        request.method(),
                        request.path() + step.order().orderId(),
                        request.account(),
                        request.body(),
                        request.idempotencyKey())
                : request;
    }

    private void pace() {
        final long intervalNs = TimeUnit.SECONDS.toNanos(1) / options.ratePerSecond();
        long nowNs = System.nanoTime();
        while (nowNs - sendDueNs < 0) {
            LockSupport.parkNanos(sendDueNs - nowNs);
            nowNs = System.nanoTime();
        }
        // Catch up by at most 50 ms after a delay, to avoid a burst.
        sendDueNs = Math.max(sendDueNs + intervalNs, nowNs - TimeUnit.MILLISECONDS.toNanos(50));
    }

    private void drain() {
        while (!inFlight.isEmpty()) {
            completeOldest();
        }
    }

    private void completeOldest() {
        final Sent sent = inFlight.remove();
        if (sent.step().kind() != ReplayStep.Kind.NONE) {
            apply(sent, awaitResponse(sent));
        }
        if (sent.row() > 0 && bookFile != null) {
            compare(sent.row());
        }
        final long nowNs = System.nanoTime();
        if (sent.row() > 0 && nowNs - progressDueNs >= 0) {
            progressDueNs = nowNs + PROGRESS_NS;
            out.printf("%,d messages replayed, %,d rows differ%n", sent.row(), rowsDiffering);
            out.flush();
        }
    }

    private RestResponse awaitResponse(final Sent sent) {
        try {
            RestResponse response = sent.response().join();
            final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
            long attemptNs = sent.timeNs();
            long doubtfulNs = 0;
            boolean isInDoubt = false;
            while (response.isTransient() && System.nanoTime() - deadlineNs < 0) {
                if (!isInDoubt && response.status() == RestResponse.IN_DOUBT) {
                    isInDoubt = true;
                    doubtfulNs = attemptNs;
                }
                // The retry reuses the idempotency key, so the request takes effect at most once.
                LockSupport.parkNanos(Math.max(RETRY_NS, TimeUnit.SECONDS.toNanos(response.retryAfterSeconds())));
                attemptNs = System.nanoTime();
                if (isInDoubt && attemptNs - doubtfulNs > IN_DOUBT_NS) {
                    throw new UserError("the exchange has not said whether it executed message " + sent.row()
                            + ", and a retry could now execute it twice");
                }
                response = client.send(request(sent.step())).join();
            }
            return response;
        } catch (final CompletionException ex) {
            throw new UserError("the exchange stopped answering at message " + sent.row() + ": "
                    + ex.getCause().getMessage());
        }
    }

    private void apply(final Sent sent, final RestResponse response) {
        final ReplayStep step = sent.step();
        if (!response.isOk()) {
            refused++;
            if (refused <= PRINTED) {
                out.printf(
                        "message %d was refused: %s %s: %s%n",
                        sent.row(), step.request().method(), step.request().path(), response.error());
            }
            if (step.order() != null) {
                step.order().end();
            }
            return;
        }
        final long sequence = response.body().path("sequence").asLong();
        if (sequence <= lastSequence) {
            outOfOrder++;
        }
        lastSequence = Math.max(lastSequence, sequence);
        switch (step.kind()) {
            case PLACE -> {
                step.order().orderId(response.body().path("order_id").asText());
                book.onPlaced(
                        step.order().isBuy(),
                        step.order().price(),
                        ReplayedBook.amount(step.request().body(), "quantity"),
                        response.body());
            }
            case TAKE ->
                book.onPlaced(
                        "buy".equals(step.request().body().path("side").asText()),
                        ReplayedBook.amount(step.request().body(), "price"),
                        ReplayedBook.amount(step.request().body(), "quantity"),
                        response.body());
            case REDUCE -> book.onReduced(step);
            case CANCEL -> book.onCancelled(step, response.body());
            default -> throw new IllegalStateException("no request: " + step.kind());
        }
        stream.expect(book.sequence(), book.top());
    }

    private void compare(final long row) {
        final BookRow expected = row == 1 ? seed : bookFile.next();
        if (expected == null) {
            throw new UserError(options.book() + " ends before message " + row + " of " + options.messages()
                    + ": they do not belong together");
        }
        rowsCompared++;
        final TopOfBook top = book.top();
        if (!expected.top().equals(top)) {
            rowsDiffering++;
            if (rowsDiffering <= PRINTED) {
                out.printf("row %d differs: the file has %s, the exchange %s%n", row, expected.top(), top);
            } else if (rowsDiffering == PRINTED + 1) {
                out.println("more rows differ and are only counted");
            }
        }
    }
}
