package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A market maker that quotes in rounds, and ends each by withdrawing its quotes in one of several ways. It then places
 * an order that cannot trade or rest, whose sequence marks the end of the round in the journal.
 */
final class Maker {
    private static final LoadMarket MARKET = LoadMarket.of("BTC/USD");
    private static final long QUOTE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MAX_QUOTES_PER_ROUND = 12;
    private static final int MAX_LOTS = 10;
    private static final int NEAR_STEPS = 3;

    /** Tags begin beyond the prices of the other load, so that they rest. */
    private static final int FIRST_TAG_STEPS = 20;

    private static final int TAGS = 500;
    private static final int MARKER_STEPS = 2 * TAGS;

    private final CommandEncoder commands = new CommandEncoder();
    private final MakerView view = new MakerView();
    private final List<MakerRecord.Round> rounds = new CopyOnWriteArrayList<>();
    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<Long>> quotes = new ArrayList<>();
    private final long account;
    private final MakerSession session;
    private final Random random;
    private final Thread thread;

    private volatile boolean isStopping;
    private volatile String awaited = "";

    /** Starts a maker. */
    Maker(final RunningExchange exchange, final long account, final boolean numbersCommands, final long seed) {
        this.account = account;
        random = new Random(seed + account);
        session = new MakerSession(exchange, account, numbersCommands, view);
        thread = Daemons.start("quotes-" + account, this::run);
    }

    /** Makes the current round the last. */
    void stop() {
        isStopping = true;
    }

    /** Waits for the last round to end, and returns the maker's record. */
    MakerRecord finish(final Duration timeout) {
        stop();
        Unchecked.await(() -> thread.join(timeout.toMillis()));
        if (thread.isAlive()) {
            problems.add("waited " + timeout.toSeconds() + " s in vain for " + awaited);
            abort();
        }
        return view.record(account, rounds, problems);
    }

    void abort() {
        thread.interrupt();
    }

    private void run() {
        try (session) {
            await("the first snapshot", () -> view.sequence() > 0);
            do {
                playRound();
            } while (!isStopping);
            await("the last events", () -> view.sequence() >= session.lastSequence());
        } catch (final InterruptedException ex) {
            // The drill has given up on this maker, and has noted why.
        } catch (final RuntimeException ex) {
            problems.add(ex.toString());
        }
    }

    private void playRound() throws InterruptedException {
        final long connectionId = session.connectionId();
        final int tagSteps = FIRST_TAG_STEPS + rounds.size() % TAGS;
        quotes.clear();
        quote(tagSteps);
        for (int left = random.nextInt(MAX_QUOTES_PER_ROUND); left >= 0 && !isStopping; left--) {
            pause(QUOTE_INTERVAL_NS);
            quote(tagSteps);
        }
        final MakerRecord.Ending[] endings = MakerRecord.Ending.values();
        final int choices = isStopping ? MakerRecord.Ending.LOGOUT.ordinal() : endings.length;
        final MakerRecord.Ending ending = endings[random.nextInt(choices)];
        withdraw(ending);
        rounds.add(new MakerRecord.Round(MARKET.price(-tagSteps), connectionId, ending, markEnd()));
    }

    private void quote(final int tagSteps) {
        commands.newRequestId()
                .massQuote()
                .instrumentId(MARKET.instrumentId())
                .quotesCount(3)
                .next()
                .side(Side.BUY)
                .price(MARKET.price(-random.nextInt(NEAR_STEPS)))
                .quantity(MARKET.quantity(1 + random.nextInt(MAX_LOTS)))
                .next()
                .side(Side.SELL)
                .price(MARKET.price(1 + random.nextInt(NEAR_STEPS)))
                .quantity(MARKET.quantity(1 + random.nextInt(MAX_LOTS)))
                .next()
                .side(Side.BUY)
                .price(MARKET.price(-tagSteps))
                .quantity(MARKET.quantity(1));
        quotes.add(session.submit(commands));
    }

    private void withdraw(final MakerRecord.Ending ending) throws InterruptedException {
        final boolean isCommand = ending == MakerRecord.Ending.MASS_CANCEL || ending == MakerRecord.Ending.EMPTY_QUOTE;
        if (!isCommand) {
            await("the outcomes of its quotes", () -> quotes.stream().allMatch(CompletableFuture::isDone));
        }
        switch (ending) {
            case MASS_CANCEL -> insist("a mass cancel", CommandEncoder::massCancel);
            case EMPTY_QUOTE ->
                insist("an empty quote", command -> command.massQuote()
                        .instrumentId(MARKET.instrumentId())
                        .quotesCount(0));
            case LOGOUT -> {
                if (!session.logOut()) {
                    awaitCancelOnDisconnect();
                }
            }
            default -> {
                session.reconnect(session.connectionId() + 1);
                awaitCancelOnDisconnect();
            }
        }
    }

    private void awaitCancelOnDisconnect() throws InterruptedException {
        // A quote that ended in doubt may have been executed, so only a later command shows how far the view must be.
        final long sequence = markEnd();
        await("the cancels of a lost connection's quotes", () -> view.isEmptySince(sequence));
    }

    private long markEnd() throws InterruptedException {
        return insist("an order", command -> command.newOrder()
                .instrumentId(MARKET.instrumentId())
                .side(Side.BUY)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.IOC)
                .price(MARKET.price(-MARKER_STEPS))
                .quantity(MARKET.quantity(1)));
    }

    /** Sends new commands until one is accepted, and returns its last sequence. */
    private long insist(final String what, final Consumer<CommandEncoder> encoding) throws InterruptedException {
        awaited = "the acceptance of " + what;
        while (true) {
            encoding.accept(commands.newRequestId());
            final long sequence = session.submit(commands).join();
            if (sequence != MakerSession.NOT_ACCEPTED) {
                return sequence;
            }
            pause(QUOTE_INTERVAL_NS);
        }
    }

    private void await(final String what, final BooleanSupplier condition) throws InterruptedException {
        awaited = what;
        while (!condition.getAsBoolean()) {
            pause(POLL_NS);
        }
    }

    private void pause(final long durationNs) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(durationNs);
        if (view.isSuperseded()) {
            problems.add("its client was superseded, although no other had its connection");
            session.reconnect(session.connectionId());
        }
    }
}
