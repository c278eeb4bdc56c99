package io.unidatum.exchange.book;

import static io.unidatum.exchange.testing.property.Generators.booleans;
import static io.unidatum.exchange.testing.property.Generators.constantsOf;
import static io.unidatum.exchange.testing.property.Generators.integers;
import static io.unidatum.exchange.testing.property.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.unidatum.exchange.testing.property.Generator;
import io.unidatum.exchange.testing.property.Property;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests guarded orders, such as reduce-only ones. Together they never trade more than their owner's position, and the
 * book's estimates match the actual fills.
 */
class GuardedOrdersTest {
    private static final int OWNERS = 4;

    /** An order that prints readably in a counterexample. Orders without an owner are not guarded. */
    record Maker(long price, long quantity, long display, int owner, boolean guarded, BookSide side) {}

    @Test
    void shouldFillExactlyTheEstimatedQuantity() {
        Property.tries(1000).check(inputs -> {
            final List<Maker> makers = inputs.draw("makers", makers());
            final List<Long> positions = inputs.draw("positions", positions());
            final Maker taker = inputs.draw("taker", taker());
            final Prevention prevention = inputs.draw("prevention", constantsOf(Prevention.class));

            final Positions listener = new Positions(positions);
            final IndexedBook book = listener.book;
            makers.forEach(maker -> listener.rest(order(maker, BookSide.SELL)));
            final BookOrder order = order(taker, BookSide.BUY);
            order.prevention(prevention);
            final int index = listener.orders.lend(order);

            final long fillable = book.fillable(index, taker.price, taker.quantity);
            final long some = book.fillable(index, taker.price, Math.min(3, taker.quantity));
            book.match(index, taker.price);

            assertThat(listener.traded)
                    .as(listener.events.toString())
                    .isGreaterThanOrEqualTo(fillable)
                    .isLessThanOrEqualTo(taker.quantity);
            if (prevention != Prevention.DECREMENT_AND_CANCEL) {
                assertThat(fillable).as(listener.events.toString()).isEqualTo(listener.traded);
            }
            assertThat(fillable == taker.quantity)
                    .as(listener.events.toString())
                    .isEqualTo(listener.traded == taker.quantity);
            assertThat(some).isEqualTo(Math.min(3, fillable));
            listener.assertNothingOversold();
        });
    }

    @Test
    void shouldNotBeCrossedAfterAnAuction() {
        Property.tries(1000).check(inputs -> {
            final List<Maker> orders = inputs.draw("orders", makers());
            final List<Long> positions = inputs.draw("positions", positions());
            final boolean atAnyPrice = inputs.draw("atAnyPrice", booleans());

            final Positions listener = new Positions(positions);
            final IndexedBook book = listener.book;
            orders.forEach(order -> listener.rest(order(order, order.side())));
            final Auction auction = new Auction();
            auction.find(book, 0);

            book.uncross(atAnyPrice ? 100 : auction.price());

            assertThat(book.isCrossed()).isFalse();
            if (!atAnyPrice && orders.stream().noneMatch(Maker::guarded)) {
                assertThat(listener.traded).isEqualTo(2 * auction.volume());
            }
            listener.assertNothingOversold();
        });
    }

    /** A quadratic estimate would take 5 * 10^11 steps for every fill-or-kill order. */
    @Test
    void shouldEstimateQuicklyHoweverManyAreGuarded() {
        final Positions listener = new Positions(List.of(0L, 30L, 30L, 30L));
        for (int i = 0; i < 1_000_000; i++) {
            final BookOrder maker = new BookOrder();
            maker.open(BookSide.SELL, 100, 1, 1);
            maker.guarded(true);
            listener.rest(maker);
        }
        final BookOrder taker = new BookOrder();
        taker.open(BookSide.BUY, 100, 1_000, 2);
        final int index = listener.orders.lend(taker);

        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> assertThat(listener.book.fillable(index, 100, 1_000))
                .isEqualTo(30));
    }

    @Test
    void shouldEstimateAgainAfterReleasingALargeWorkingSpace() {
        final Positions listener = new Positions(List.of(0L, 8_000L, 0L, 0L));
        for (int i = 0; i < 3_000; i++) {
            listener.rest(order(new Maker(100, 3, 1, 1, true, BookSide.SELL), BookSide.SELL));
        }
        final BookOrder taker = new BookOrder();
        taker.open(BookSide.BUY, 100, 9_000, 2);
        final int index = listener.orders.lend(taker);

        assertThat(listener.book.fillable(index, 100, 9_000)).isEqualTo(8_000);
        assertThat(listener.book.fillable(index, 100, 7_000)).isEqualTo(7_000);
    }

    private static Generator<List<Maker>> makers() {
        return taker().list(0, 25);
    }

    private static Generator<Maker> taker() {
        return choices -> new Maker(
                longs(98, 102).next(choices),
                longs(1, 40).next(choices),
                longs(0, 5).next(choices),
                integers(0, OWNERS - 1).next(choices),
                booleans().next(choices),
                constantsOf(BookSide.class).next(choices));
    }

    private static Generator<List<Long>> positions() {
        return longs(0, 60).list(OWNERS, OWNERS);
    }

    private static BookOrder order(final Maker maker, final BookSide side) {
        final BookOrder order = new BookOrder();
        order.open(side, maker.price, maker.quantity, maker.owner);
        order.iceberg(Math.min(maker.display, maker.quantity));
        order.guarded(maker.guarded && maker.owner != 0);
        return order;
    }

    /** Tracks each owner's position. All orders consume it, but only guarded ones must stop at zero. */
    private static final class Positions implements IndexedListener {
        private final ObjectOrders<BookOrder> orders = new ObjectOrders<>();
        private final IndexedBook book = new IndexedBook(orders, this, new BookPools());
        private final List<String> events = new ArrayList<>();
        private final long[] left = new long[2 * OWNERS];
        private long traded;
        private boolean oversold;

        private Positions(final List<Long> positions) {
            for (int i = 0; i < OWNERS; i++) {
                left[i] = positions.get(i);
                left[OWNERS + i] = positions.get(OWNERS - 1 - i);
            }
        }

        /** Positions are tracked per side, so that buys and sells do not limit each other. */
        private static int slot(final BookOrder order) {
            return (int) order.owner() + (order.side() == BookSide.BUY ? OWNERS : 0);
        }

        @Override
        public void onMatch(final int maker, final int taker, final long price, final long quantity) {
            trade(orders.get(maker), quantity);
            events.add("traded " + quantity + " of " + orders.owner(maker) + " @ " + price);
        }

        @Override
        public void onAuctionMatch(final int bid, final int ask, final long price, final long quantity) {
            assertThat(orders.price(bid)).isGreaterThanOrEqualTo(price);
            assertThat(orders.price(ask)).isLessThanOrEqualTo(price);
            trade(orders.get(bid), quantity);
            trade(orders.get(ask), quantity);
        }

        void rest(final BookOrder order) {
            book.rest(orders.add(order), order.sideOrdinal, order.price);
        }

        void trade(final BookOrder order, final long quantity) {
            traded += quantity;
            left[slot(order)] -= quantity;
            oversold |= order.isGuarded() && left[slot(order)] < 0;
        }

        @Override
        public long allowed(final int order) {
            return Math.max(0, left[slot(orders.get(order))]);
        }

        @Override
        public long positionKey(final int order) {
            return orders.owner(order);
        }

        @Override
        public void onGuarded(final int index, final long quantity) {
            final BookOrder order = orders.get(index);
            assertThat(quantity).isPositive();
            assertThat(order.isResting()).isEqualTo(left[slot(order)] > 0);
            events.add("cut " + quantity + " of " + order.owner());
        }

        void assertNothingOversold() {
            assertThat(oversold).as(events.toString()).isFalse();
        }
    }
}
