package io.unidatum.exchange.engine;

import static io.unidatum.exchange.engine.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.EngineFixture.accept;
import static io.unidatum.exchange.engine.EngineFixture.d;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/** A DEC/USD market with a maker and a taker, for tests of order types and market states. Time starts at 0 s. */
public final class MarketFixture {
    public static final long MAKER = 1001;
    public static final long TAKER = 1002;

    public final EngineFixture exchange = EngineFixture.opened();
    final long start;
    /** The times at which the timer fired, keyed by the number of preceding commands. */
    public final Map<Integer, Long> timers = new HashMap<>();

    private final EventLines lines;

    public MarketFixture() {
        accept(exchange.operate(c -> c.setEncodingVersion(3)));
        exchange.fund(MAKER, "1000000", "100000000");
        exchange.fund(TAKER, "1000000", "100000000");
        // Start on a whole second, so that expected times are round. Each command advances the time by 1 us.
        exchange.now = (exchange.now / SECOND + 1) * SECOND;
        start = exchange.now;
        lines = new EventLines(start);
        take();
    }

    /** Sets the collar in parts per million, and the durations of its halt and of the reopening auction. */
    public void rules(final int collar, final long haltNs, final long auctionNs) {
        accept(exchange.operate(
                c -> c.setInstrumentRules(DEC_USD, d("1000000"), 100_000, collar, haltNs, auctionNs, "rules")));
    }

    /** Trades one lot, so that there is a last price. */
    public void lastPrice(final String price) {
        sell("0.01", price);
        buy("0.01", price);
        take();
    }

    public Response sell(final String quantity, final String price) {
        return exchange.limit(MAKER, Side.SELL, quantity, price);
    }

    public Response buy(final String quantity, final String price) {
        return exchange.limit(TAKER, Side.BUY, quantity, price);
    }

    /** Places a DEC/USD order. {@code changes} sets any fields beyond those of a limit order. */
    public Response order(
            final long account,
            final Side side,
            final OrderType type,
            final TimeInForce timeInForce,
            final String quantity,
            final String price,
            final Consumer<NewOrderEncoder> changes) {
        return exchange.trade(account, c -> {
            final byte[] message = c.newOrder(DEC_USD, side, type, timeInForce, d(price), d(quantity), "");
            changes.accept(new NewOrderEncoder().wrap(new UnsafeBuffer(message), MessageHeaderEncoder.ENCODED_LENGTH));
            return message;
        });
    }

    public Response status(final InstrumentStatus status, final long durationNs) {
        return exchange.operate(c -> c.setInstrumentStatus(DEC_USD, status, durationNs, "operator"));
    }

    public void set(final InstrumentStatus status) {
        accept(status(status, 0));
    }

    /** Fires the timer at the given number of seconds after the start. */
    public void timer(final double seconds) {
        exchange.now = Math.max(exchange.now, at(seconds));
        timers.put(exchange.log.size(), at(seconds));
        exchange.machine.onTimer(at(seconds));
    }

    /** Sets the time of the next command, in seconds after the start. */
    public void waitUntil(final double seconds) {
        exchange.now = at(seconds);
    }

    public long at(final double seconds) {
        return start + (long) (seconds * SECOND);
    }

    /** The events since the last call. */
    public List<String> take() {
        return lines.of(exchange.journal.take());
    }

    public Instrument instrument() {
        return exchange.machine.state().instruments.get(DEC_USD);
    }

    /** Creates a market with the latest encoding version. */
    public static MarketFixture newest() {
        final MarketFixture market = new MarketFixture();
        accept(market.exchange.operate(c -> c.setEncodingVersion(EncodingVersions.LAST)));
        market.take();
        return market;
    }

    public long available(final long account, final int asset) {
        final ExchangeState state = exchange.machine.state();
        return state.accounts.get(account).available(state.assets.get(asset));
    }

    public void assertEvents(final String... expected) {
        assertThat(take()).containsExactly(expected);
    }

    public void assertRejected(final RejectReason reason, final Response response) {
        assertThat(response.reason()).isEqualTo(reason);
        assertThat(take()).isEmpty();
    }
}
