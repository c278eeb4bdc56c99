// Quotes three levels a side in each market, and counts its fills, until Ctrl-C.
// Arguments: HOST PORT, and then SYMBOL MID SIZE for each market.
import io.unidatum.exchange.client.binary.*;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.sbe.common.*;
import io.unidatum.exchange.sbe.order.*;
import io.unidatum.exchange.sbe.session.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.Consumer;
import org.agrona.ExpandableArrayBuffer;

class Maker implements BinaryEventListener {
    static final int LEVELS = 3;
    static final int TICKS_PER_LEVEL = 10;
    static final int MAX_POSITION_IN_SIZES = 5;
    static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    static final long TIMEOUT_NS = 10 * SECOND_NS;

    /** Amounts are longs with 8 decimals. The client's thread writes the volatile fields. */
    static class Market {
        final String symbol;
        final long mid;
        final long size;
        final CountDownLatch defined = new CountDownLatch(1);
        volatile long id;
        volatile long tick;
        volatile long position;

        Market(String symbol, String mid, String size) {
            this.symbol = symbol;
            this.mid = Decimal8.parse(mid);
            this.size = Decimal8.parse(size);
            if (this.mid <= 0 || this.size <= 0) {
                throw new IllegalArgumentException(symbol + ": MID and SIZE must be positive");
            }
        }
    }

    final List<Market> markets = new ArrayList<>();
    final BlockingQueue<String> reasonsToStop = new LinkedBlockingQueue<>();
    final ExpandableArrayBuffer batch = new ExpandableArrayBuffer();
    BinaryClient client;

    public static void main(String[] args) throws InterruptedException {
        if (args.length < 5 || args.length % 3 != 2) {
            System.err.println("usage: Maker.java HOST PORT SYMBOL MID SIZE [SYMBOL MID SIZE]...");
            System.exit(2);
        }
        Maker maker = new Maker();
        for (int i = 2; i < args.length; i += 3) {
            maker.markets.add(new Market(args[i], args[i + 1], args[i + 2]));
        }
        maker.connect(new GatewayAddress(args[0], Integer.parseInt(args[1])));
        try {
            System.err.println("stopped: " + maker.run());
        } finally {
            maker.client.close();
        }
        System.exit(1);
    }

    /** A real exchange also needs tls(SSLContext.getDefault()). Without a key, this is the test account 1001. */
    void connect(GatewayAddress gateway) {
        BinaryClientContext context = new BinaryClientContext()
                .gateways(List.of(gateway))
                .cancelOnDisconnect(0, 2 * SECOND_NS) // the quotes outlive a crash by 2 s
                .numberCommands(true) // a retried quote cannot replace a newer one
                .followReferenceData(true) // for onMarket
                .eventsAfter(0) // for onFill and onProtection
                .eventListener(this);
        String key = System.getenv("EXCHANGE_KEY");
        if (key != null) {
            String secret = System.getenv().getOrDefault("EXCHANGE_SECRET", "");
            context.apiKey(Long.parseLong(key), HexFormat.of().parseHex(secret));
        }
        client = BinaryClient.launch(context);
        // Closing logs out, which cancels the quotes.
        Runtime.getRuntime().addShutdownHook(new Thread(client::close));
    }

    /** Quotes once a second, and returns the reason why it has stopped. */
    String run() throws InterruptedException {
        if (!client.awaitLoggedOn(TIMEOUT_NS, TimeUnit.NANOSECONDS)) {
            return client.status().problem();
        }
        for (Market market : markets) {
            if (!market.defined.await(TIMEOUT_NS, TimeUnit.NANOSECONDS)) {
                return "there is no market " + market.symbol;
            }
            Optional<String> problem = protect(market);
            if (problem.isPresent()) {
                return market.symbol + " has no protection: " + problem.get();
            }
        }
        String reason = null;
        while (reason == null) {
            quoteAll();
            reason = reasonsToStop.poll(1, TimeUnit.SECONDS);
        }
        return reason;
    }

    /** If two levels fill within a second, the exchange cancels the market's quotes and refuses new ones for 3 s. */
    Optional<String> protect(Market market) {
        CommandEncoder command = new CommandEncoder();
        command.newRequestId().setMakerProtection()
                .instrumentId(market.id)
                .quantity(2 * market.size)
                .windowNs(SECOND_NS)
                .freezeNs(3 * SECOND_NS);
        CompletableFuture<Optional<String>> problem = new CompletableFuture<>();
        boolean isSent = client.submit(command, TIMEOUT_NS, new Outcome(market, problem::complete));
        return isSent ? problem.join() : Optional.of("not sent");
    }

    /** A batch is its commands, one after the other in a buffer, with a listener for each. */
    void quoteAll() {
        CommandEncoder command = new CommandEncoder();
        BinaryOutcomeListener[] listeners = new BinaryOutcomeListener[markets.size()];
        int length = 0;
        for (int i = 0; i < markets.size(); i++) {
            Market market = markets.get(i);
            encodeQuote(command.wrap(batch, length), market);
            length += command.length(); // known only after the last level
            listeners[i] = new Outcome(market, problem -> problem.ifPresent(reason -> withdraw(market, reason)));
        }
        if (!client.submitBatch(batch, 0, length, TIMEOUT_NS, listeners)) {
            System.out.println("quotes not sent: the window is full or the client is closed");
        }
    }

    /** A mass quote replaces the previous one. An unchanged level keeps its place in the queue. */
    void encodeQuote(CommandEncoder command, Market market) {
        long position = market.position;
        int bids = levelsWithinLimit(position, market.size);
        int asks = levelsWithinLimit(-position, market.size);
        long step = TICKS_PER_LEVEL * market.tick;

        MassQuoteEncoder quote = command.newRequestId().massQuote().instrumentId(market.id);
        quote.flags().skipCrossing(true); // leave out the levels that would trade at once
        // Give the number of levels first, and then call next() exactly once for each.
        MassQuoteEncoder.QuotesEncoder levels = quote.quotesCount(bids + asks);
        for (int level = 1; level <= bids; level++) {
            levels.next().side(Side.BUY).price(market.mid - level * step).quantity(market.size);
        }
        for (int level = 1; level <= asks; level++) {
            levels.next().side(Side.SELL).price(market.mid + level * step).quantity(market.size);
        }
    }

    static int levelsWithinLimit(long exposure, long size) {
        long room = MAX_POSITION_IN_SIZES * size - exposure;
        return (int) Math.max(0, Math.min(LEVELS, room / size));
    }

    /** A failed mass quote leaves the old quotes in the book. One without levels cancels them. */
    void withdraw(Market market, String reason) {
        System.out.println(market.symbol + " quote failed: " + reason);
        CommandEncoder command = new CommandEncoder();
        command.newRequestId().massQuote().instrumentId(market.id).quotesCount(0);
        Consumer<String> stop = problem -> reasonsToStop.add(market.symbol + " may have old quotes: " + problem);
        if (!client.submit(command, TIMEOUT_NS, new Outcome(market, problem -> problem.ifPresent(stop)))) {
            stop.accept("not sent");
        }
    }

    // The callbacks below run on the client's threads and must not block. A decoder is valid only during its call.

    @Override
    public void onMarket(MarketDefinitionDecoder definition) {
        for (Market market : markets) {
            if (market.symbol.equals(definition.symbol())) {
                market.id = definition.instrumentId();
                market.tick = definition.tickSize();
                market.defined.countDown();
            }
        }
    }

    /** Each fill arrives once, also after a reconnect. */
    @Override
    public void onFill(FillDecoder fill) {
        marketOf(fill.instrumentId()).ifPresent(market -> {
            market.position += fill.side() == Side.BUY ? fill.quantity() : -fill.quantity();
            System.out.printf("%s fill: %s %s at %s, fee %s, position %s%n", market.symbol, fill.side(),
                    Decimal8.format(fill.quantity()), Decimal8.format(fill.price()), Decimal8.format(fill.fee()),
                    Decimal8.format(market.position));
        });
    }

    @Override
    public void onFillsMissing(long afterSequence, long snapshotSequence) {
        reasonsToStop.add("fills are missing, so the positions are unknown");
    }

    @Override
    public void onProtection(ProtectionUpdateDecoder protection) {
        if (protection.frozenUntil() != 0) {
            marketOf(protection.instrumentId())
                    .ifPresent(market -> System.out.println(market.symbol + " protection has fired"));
        }
    }

    @Override
    public void onLoggedOut(LogoutReason reason, String text) {
        // After any other reason, the client reconnects.
        if (reason == LogoutReason.SUPERSEDED) {
            reasonsToStop.add("another program has taken over");
        }
    }

    Optional<Market> marketOf(long id) {
        return markets.stream().filter(market -> market.id == id).findFirst();
    }

    /** Reports what went wrong with a command, or nothing if it was accepted. */
    record Outcome(Market market, Consumer<Optional<String>> report) implements BinaryOutcomeListener {
        @Override
        public void onOutcome(CommandOutcomeDecoder outcome) {
            RejectReason reason = outcome.rejectReason();
            report.accept(reason == RejectReason.NONE ? Optional.empty() : Optional.of(reason.name()));
        }

        @Override
        public void onFailure(BinaryFailure failure, RejectCode code) {
            report.accept(Optional.of(failure + " " + code));
        }

        /** With skipCrossing, a freeze or a lack of funds is no reject: the exchange withdraws the old quotes. */
        @Override
        public void onQuoteResults(QuoteResultsDecoder results) {
            if (results.refusal() != RejectReason.NONE) {
                System.out.println(market.symbol + " levels refused: " + results.refusal());
            }
        }
    }
}
