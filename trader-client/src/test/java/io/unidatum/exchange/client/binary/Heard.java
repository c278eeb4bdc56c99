package io.unidatum.exchange.client.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.QuoteResultsDecoder;
import io.unidatum.exchange.sbe.session.AssetDefinitionDecoder;
import io.unidatum.exchange.sbe.session.BalanceUpdateDecoder;
import io.unidatum.exchange.sbe.session.FillDecoder;
import io.unidatum.exchange.sbe.session.LogoutReason;
import io.unidatum.exchange.sbe.session.MarketDefinitionDecoder;
import io.unidatum.exchange.sbe.session.OrderUpdateDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.sbe.session.StreamKind;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Records what a client tells its listeners, as short lines. */
final class Heard implements BinaryEventListener, BinaryOutcomeListener, BinaryQueryListener {
    private static final long TIMEOUT_S = 30;

    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    /** Waits for the next lines. */
    void expect(final String... expected) throws InterruptedException {
        for (final String line : expected) {
            assertThat(lines.poll(TIMEOUT_S, TimeUnit.SECONDS)).isEqualTo(line);
        }
    }

    @Override
    public void onLoggedOut(final LogoutReason reason, final String text) {
        lines.add("logged out " + reason);
    }

    @Override
    public void onStale(final boolean isStale) {
        lines.add("stale " + isStale);
    }

    @Override
    public void onEventsStart(final StreamKind kind, final long sequence) {
        lines.add(kind + " " + sequence);
    }

    @Override
    public void onFillsMissing(final long afterSequence, final long snapshotSequence) {
        lines.add("missing " + afterSequence + " to " + snapshotSequence);
    }

    @Override
    public void onFill(final FillDecoder fill) {
        lines.add("fill " + fill.sequence() + " of " + fill.orderId());
    }

    @Override
    public void onOrder(final OrderUpdateDecoder order) {
        lines.add("order " + order.orderId());
    }

    @Override
    public void onBalance(final BalanceUpdateDecoder balance) {
        lines.add("balance " + balance.assetId());
    }

    @Override
    public void onAsset(final AssetDefinitionDecoder asset) {
        lines.add("asset " + asset.name());
    }

    @Override
    public void onMarket(final MarketDefinitionDecoder market) {
        lines.add("market " + market.symbol());
    }

    @Override
    public void onEventsThrough(final long sequence) {
        lines.add("through " + sequence);
    }

    @Override
    public void onOutcome(final CommandOutcomeDecoder outcome) {
        lines.add("outcome " + outcome.requestIdLow());
    }

    @Override
    public void onQuoteResults(final QuoteResultsDecoder results) {
        lines.add("levels " + results.requestIdLow());
    }

    @Override
    public void onFailure(final BinaryFailure failure, final RejectCode code) {
        lines.add(failure + " " + code);
    }

    @Override
    public void onComplete(final long sequence) {
        lines.add("complete " + sequence);
    }

    @Override
    public void onFailure(final RejectCode code) {
        lines.add("failed " + code);
    }
}
