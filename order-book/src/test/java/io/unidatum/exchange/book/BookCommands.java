package io.unidatum.exchange.book;

import static io.unidatum.exchange.testing.property.Generators.booleans;
import static io.unidatum.exchange.testing.property.Generators.constantsOf;
import static io.unidatum.exchange.testing.property.Generators.integers;
import static io.unidatum.exchange.testing.property.Generators.longs;
import static io.unidatum.exchange.testing.property.Generators.oneOf;
import static io.unidatum.exchange.testing.property.Generators.weighted;

import io.unidatum.exchange.book.BookCommand.Kind;
import io.unidatum.exchange.testing.property.Generator;
import java.util.List;
import java.util.Map;

/** Generators of random sequences of order book calls. */
final class BookCommands {
    private BookCommands() {}

    /** Uses few prices, few owners and small quantities, so that orders interact often. */
    static Generator<List<BookCommand>> nearTheTouch() {
        return commands(longs(95, 105), longs(1, 12), longs(0, 4));
    }

    static Generator<List<BookCommand>> overAllPrices() {
        final Generator<Long> prices = oneOf(List.of(
                longs(), longs(-1, 70), integers(0, 62).map(bit -> 1L << bit), longs(4090, 4100), longs(1, 300_000)));
        // Huge quantities need huge display sizes, or refilling an iceberg of 2^63 would take years.
        final Generator<Long> quantities = oneOf(List.of(
                longs(-1, 20),
                longs(1, 1000),
                longs(Long.MAX_VALUE - 50, Long.MAX_VALUE),
                longs(Long.MIN_VALUE, 1000)));
        final Generator<Long> displays = oneOf(List.of(longs(-1, 0), longs(Long.MAX_VALUE / 5, Long.MAX_VALUE)));
        return commands(prices, quantities, displays);
    }

    private static Generator<List<BookCommand>> commands(
            final Generator<Long> prices, final Generator<Long> quantities, final Generator<Long> displays) {
        final Generator<Kind> kinds = weighted(List.of(
                Map.entry(Kind.LIMIT, 20),
                Map.entry(Kind.ICEBERG, 12),
                Map.entry(Kind.POST_ONLY, 5),
                Map.entry(Kind.IOC, 5),
                Map.entry(Kind.FOK, 5),
                Map.entry(Kind.MARKET, 3),
                Map.entry(Kind.CANCEL, 6),
                Map.entry(Kind.REDUCE, 4),
                Map.entry(Kind.REPLACE, 6),
                Map.entry(Kind.COLLECT, 1),
                Map.entry(Kind.UNCROSS, 2)));
        final Generator<BookCommand.Extras> extras = choices -> new BookCommand.Extras(
                constantsOf(Prevention.class).next(choices),
                displays.next(choices),
                booleans().next(choices));
        final Generator<BookCommand> commands = choices -> new BookCommand(
                kinds.next(choices),
                longs(1, 60).next(choices),
                constantsOf(BookSide.class).next(choices),
                prices.next(choices),
                quantities.next(choices),
                longs(0, 5).next(choices),
                extras.next(choices));
        return commands.list(0, 400);
    }
}
