package io.unidatum.exchange.book;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the optimised book emits the same events as the reference book for random commands. */
class OrderBookModelTest {
    @Test
    void shouldMatchTheReferenceInAShortRun() {
        Property.tries(50).check(BookCommands.nearTheTouch(), OrderBookModelTest::compare);
        Property.tries(25).check(BookCommands.overAllPrices(), OrderBookModelTest::compare);
    }

    @Test
    @Slow
    void shouldMatchTheReferenceNearTheTouch() {
        Property.tries(250).check(BookCommands.nearTheTouch(), OrderBookModelTest::compare);
    }

    @Test
    @Slow
    void shouldMatchTheReferenceOverAllPrices() {
        Property.tries(125).check(BookCommands.overAllPrices(), OrderBookModelTest::compare);
    }

    private static void compare(final List<BookCommand> commands) {
        final RecordedEvents expected = new RecordedEvents();
        final RecordedEvents actual = new RecordedEvents();
        final ReferenceOrderBook reference = new ReferenceOrderBook(expected);
        final PooledOrderBook book = new PooledOrderBook(actual);
        boolean collecting = false;

        for (final BookCommand command : commands) {
            collecting = command.kind() == BookCommand.Kind.COLLECT
                    || collecting && command.kind() != BookCommand.Kind.UNCROSS;
            assertSameIndication(book, reference, Math.max(0, command.price()));
            command.applyTo(reference);
            command.applyTo(book);
            assertThat(actual.take()).as("events of %s", command).isEqualTo(expected.take());
            BookInvariants.check(book, collecting);
        }
        for (final BookSide side : BookSide.values()) {
            assertThat(OrderBookFixture.orders(book, side)).isEqualTo(OrderBookFixture.orders(reference, side));
        }
    }

    private static void assertSameIndication(
            final PooledOrderBook book, final ReferenceOrderBook reference, final long price) {
        final Auction auction = book.indicative(price);
        assertThat(new ReferenceAuction(auction.price(), auction.volume(), auction.surplus()))
                .isEqualTo(reference.auction(price));
    }
}
