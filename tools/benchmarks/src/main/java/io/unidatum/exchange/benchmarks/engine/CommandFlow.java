package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.benchmarks.runner.JournalFile;
import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Generates the command flows. In the mixed flow, of every 20 commands, 9 are resting orders, 8 cancels, 2 amendments
 * and 1 a crossing IOC order. One cancel in a hundred targets an order that is not open. A quarter of the cancels and
 * amendments use the client order id. Half of the amendments reduce the quantity in place, and half change the price.
 * Most new orders are within a few ticks of the touch.
 *
 * <p>The flow of the matching promise consists of good-till-cancelled limit orders, of which 14 % trade on arrival.
 *
 * <p>Every command is applied to the generator's state machine to track the open orders. Crossing IOC orders are sized
 * to keep the number of resting orders near its target.
 */
final class CommandFlow {
    static final int PERIOD = 20;
    private static final int MAX_LOTS = 100;
    private static final int CROSSING_TICKS = 50;
    private static final int TRADING_PERCENT = 14;
    private static final long STEP_NS = 1_000;
    private static final long VALID_NS = 1_000_000;

    final FlowCounts counts = new FlowCounts();
    private final Shape shape;
    private final ExchangeStateMachine machine;
    private final OrderCycle.Writer cycle;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandRules.MAX_FIXED_LENGTH]);
    private final CommandEncoders encoders;
    private final RandomNumbers random;
    private final GeneratorBooks books;
    private final GeneratorEvents events;
    private long now;
    private int account;
    private long validUntil;
    private long clientNumber;
    private long oldestOrderId;
    private boolean namesByClient;

    CommandFlow(
            final Shape shape,
            final Venue venue,
            final long seed,
            final OrderCycle.Writer cycle,
            final JournalFile journal) {
        this.shape = shape;
        this.cycle = cycle;
        machine = venue.machine;
        encoders = new CommandEncoders(seed);
        random = new RandomNumbers(seed + 1);
        books = new GeneratorBooks(shape);
        events = new GeneratorEvents(books, venue.ring, journal);
        now = machine.time();
    }

    /**
     * Makes all later cancels and amendments use client order ids, so that the flow suits an exchange with any history.
     */
    void nameByClient() {
        namesByClient = true;
    }

    /** Adds resting orders until the books reach their target size. */
    void fill() {
        while (books.count() < shape.restingOrders()) {
            play(rest());
        }
    }

    /** Cancels all orders. */
    void drain() {
        while (books.count() > 0) {
            play(cancel(random.next(books.count())));
        }
    }

    /** Generates commands of the mixed flow. */
    void mix(final int commands) {
        final long eventsBefore = events.events();
        for (int i = 0; i < commands; i++) {
            switch (i % PERIOD) {
                case 0, 2, 4, 6, 8, 10, 12, 14, 16 -> counts.newOrders += play(rest());
                case 1, 3, 5, 7, 11, 13, 15, 17 -> counts.cancels += play(cancel());
                case 9, 19 -> counts.amends += play(amend());
                default -> counts.crossing += play(cross());
            }
        }
        counts.events = events.events() - eventsBefore;
    }

    /** Generates the promise's orders, and cancels the oldest order whenever more than {@code maxResting} rest. */
    void limitOrders(final int orders, final int maxResting) {
        for (int i = 0; i < orders; i++) {
            final boolean buy = random.next(2) == 0;
            final int touch = books.best(GeneratorBooks.book(0, !buy));
            if (random.next(100) < TRADING_PERCENT && touch >= 0 && touch < shape.ticks()) {
                stamp(random.next(shape.accounts()));
                counts.crossing += play(order(0, buy, TimeInForce.GTC, touch, 1 + random.next(MAX_LOTS)));
            } else {
                counts.newOrders += play(rest());
            }
            if (books.count() > maxResting) {
                while (books.index(oldestOrderId) < 0) {
                    oldestOrderId++;
                }
                counts.cancels += play(cancel(books.index(oldestOrderId)));
            }
        }
        counts.events = events.events();
    }

    private void stamp(final int commandAccount) {
        account = commandAccount;
        now += STEP_NS;
        validUntil = now + VALID_NS;
    }

    private int rest() {
        stamp(random.next(shape.accounts()));
        final int instrument = Opening.instrumentOf(shape, account, random.next(2));
        final boolean buy = random.next(2) == 0;
        return order(instrument, buy, TimeInForce.GTC, restingPrice(instrument, buy), 1 + random.next(MAX_LOTS));
    }

    private int cross() {
        stamp(random.next(shape.accounts()));
        final int instrument = Opening.instrumentOf(shape, account, random.next(2));
        final int bid = books.best(GeneratorBooks.book(instrument, true));
        final int ask = books.best(GeneratorBooks.book(instrument, false));
        // Mean reversion: the further the price has drifted, the more likely an order that pushes it back.
        final int away = bid < 0 || ask >= shape.ticks() ? 0 : (bid + ask) / 2 - shape.priceInTheMiddle();
        final boolean buy = random.next(shape.ticks()) - shape.ticks() / 2 > 4 * away;
        final int price = buy ? Math.min(ask + CROSSING_TICKS, shape.ticks() - 1) : Math.max(bid - CROSSING_TICKS, 1);
        final int lots = 1 + random.next(MAX_LOTS);
        final int size = books.count() > shape.restingOrders() ? lots + MAX_LOTS / 2 : lots;
        return order(instrument, buy, TimeInForce.IOC, price, size);
    }

    private int order(
            final int instrument, final boolean buy, final TimeInForce timeInForce, final int price, final int lots) {
        clientNumber++;
        return encoders.newOrder(
                buffer,
                0,
                Opening.FIRST_ACCOUNT + account,
                validUntil,
                1 + instrument,
                buy ? Side.BUY : Side.SELL,
                timeInForce,
                price * Opening.TICK,
                lots * Opening.LOT,
                clientNumber);
    }

    private int restingPrice(final int instrument, final boolean buy) {
        final int draw = random.next(100);
        final int distance = 1 + random.next(draw < 60 ? 5 : draw < 90 ? 30 : 300);
        final int opposite = books.best(GeneratorBooks.book(instrument, !buy));
        final int own = books.best(GeneratorBooks.book(instrument, buy));
        final int price;
        if (opposite >= 0 && opposite < shape.ticks()) {
            price = buy ? opposite - distance : opposite + distance;
        } else if (own >= 0 && own < shape.ticks()) {
            price = own;
        } else {
            price = shape.priceInTheMiddle();
        }
        return Math.max(1, Math.min(shape.ticks() - 1, price));
    }

    private int cancel() {
        if (random.next(100) == 0) {
            stamp(random.next(shape.accounts()));
            final long gone = Long.MAX_VALUE - now;
            return encoders.cancel(buffer, 0, Opening.FIRST_ACCOUNT + account, validUntil, gone, 0);
        }
        return cancel(random.next(books.count()));
    }

    private int cancel(final int order) {
        stamp(books.account(order));
        final long id = random.next(4) == 0 || namesByClient ? 0 : books.id(order);
        return encoders.cancel(buffer, 0, Opening.FIRST_ACCOUNT + account, validUntil, id, books.clientNumber(order));
    }

    private int amend() {
        final int order = random.next(books.count());
        stamp(books.account(order));
        final int instrument = books.book(order) / 2;
        final boolean buy = (books.book(order) & 1) == 0;
        final long id = random.next(4) == 0 || namesByClient ? 0 : books.id(order);
        final boolean smaller = random.next(2) == 0 && books.lots(order) > 1;
        final int leaves = smaller ? books.lots(order) - 1 : 1 + random.next(MAX_LOTS);
        final long price = smaller ? 0 : restingPrice(instrument, buy) * Opening.TICK;
        return encoders.amend(
                buffer,
                0,
                Opening.FIRST_ACCOUNT + account,
                validUntil,
                id,
                books.clientNumber(order),
                price,
                (books.filled(order) + leaves) * Opening.LOT);
    }

    private int play(final int length) {
        machine.onCommand(now, CommandEncoders.GATEWAY, buffer, 0, length);
        cycle.add(buffer, length);
        counts.rejects += Responses.isReject(machine) ? 1 : 0;
        events.read(account, clientNumber);
        counts.trades = events.trades();
        return 1;
    }
}
