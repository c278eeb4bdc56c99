package io.unidatum.exchange.benchmarks.width;

import io.unidatum.exchange.client.binary.BinaryFailure;
import io.unidatum.exchange.client.binary.BinaryOutcomeListener;
import io.unidatum.exchange.client.binary.BinaryQueryListener;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.BalanceUpdateDecoder;
import io.unidatum.exchange.sbe.session.MarketDefinitionDecoder;
import io.unidatum.exchange.sbe.session.OrderUpdateDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Collects the response to one request on the binary port, and times it from its own creation. Thread safe. */
final class BinaryReply implements BinaryOutcomeListener, BinaryQueryListener {
    private final long startNs = System.nanoTime();
    private final CompletableFuture<Line.Reply> reply = new CompletableFuture<>();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicInteger missing;

    /** Expects this many outcomes, or the end of a query. */
    BinaryReply(final int outcomes) {
        missing = new AtomicInteger(outcomes);
    }

    /** The client ends every request by its timeout. */
    Line.Reply await() throws IOException, InterruptedException {
        try {
            return reply.get();
        } catch (final ExecutionException ex) {
            throw new IOException(ex.getCause().getMessage(), ex);
        }
    }

    @Override
    public void onOutcome(final CommandOutcomeDecoder outcome) {
        bytes.addAndGet(outcome.encodedLength());
        if (outcome.rejectReason() == RejectReason.NONE) {
            onComplete(outcome.lastSequence());
        } else {
            fail(outcome.rejectReason().name());
        }
    }

    @Override
    public void onOrder(final OrderUpdateDecoder order) {
        bytes.addAndGet(order.encodedLength());
    }

    @Override
    public void onBalance(final BalanceUpdateDecoder balance) {
        bytes.addAndGet(balance.encodedLength());
    }

    @Override
    public void onMarket(final MarketDefinitionDecoder market) {
        bytes.addAndGet(market.encodedLength());
    }

    @Override
    public void onComplete(final long sequence) {
        if (bytes.get() == 0) {
            fail("the query has found nothing");
        } else if (missing.decrementAndGet() == 0) {
            reply.complete(new Line.Reply(System.nanoTime() - startNs, "", bytes.get()));
        }
    }

    @Override
    public void onFailure(final BinaryFailure failure, final RejectCode code) {
        fail(failure + " " + code);
    }

    @Override
    public void onFailure(final RejectCode code) {
        fail(code.name());
    }

    private void fail(final String reason) {
        reply.completeExceptionally(new IOException(reason));
    }
}
