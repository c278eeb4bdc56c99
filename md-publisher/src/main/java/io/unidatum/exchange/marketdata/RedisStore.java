package io.unidatum.exchange.marketdata;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TransactionResult;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.resource.ClientResources;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.runtime.RedisAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection to Redis. Each image is written by one script, so that a reader never sees half of it. After any
 * exception the connection is unusable and must be closed and replaced. Not thread safe.
 */
final class RedisStore implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int MARKETS_PER_READ = 16;
    private static final int KEYS_PER_MARKET = 3;
    private static final Logger LOG = LoggerFactory.getLogger(RedisStore.class);

    private final Map<String, Long> writtenMinute = new HashMap<>();
    private final Map<String, Long> publishedTo = new HashMap<>();
    private final ClientResources resources;
    private final RedisClient client;
    private final StatefulRedisConnection<String, String> connection;
    private final RedisAsyncCommands<String, String> commands;
    private final RedisLease lease;

    /**
     * Whether any publisher has written to Redis before. If so, a market that is missing from Redis has not had any
     * trades published yet.
     */
    private boolean hasEarlierWrite;

    private String savedSequence = "";

    private RedisStore(
            final ClientResources resources,
            final RedisClient client,
            final StatefulRedisConnection<String, String> connection,
            final long leaseMs) {
        this.resources = resources;
        this.client = client;
        this.connection = connection;
        this.commands = connection.async();
        this.lease = new RedisLease(commands, leaseMs);
    }

    /**
     * Connects to Redis.
     *
     * @throws RedisException if the connection fails or takes longer than two seconds.
     */
    static RedisStore connect(final MarketDataContext context) {
        final ClientResources resources = RedisAddress.resources().build();
        final RedisClient client = RedisClient.create(resources, context.redis.uri(TIMEOUT));
        client.setOptions(context.redis
                .options()
                .autoReconnect(false)
                .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
                .socketOptions(SocketOptions.builder().connectTimeout(TIMEOUT).build())
                .build());
        try {
            return new RedisStore(resources, client, client.connect(), context.takeOverMs);
        } catch (final RuntimeException ex) {
            shutDown(client, resources);
            throw ex;
        }
    }

    /**
     * Loads the trades that a publisher saved. Each market includes at least the trades up to the returned point.
     *
     * @return the trades, or empty if they are missing or corrupt.
     * @throws RedisException if Redis does not respond.
     */
    Optional<SavedTrades> load() {
        final Map<String, String> status = await(commands.hgetall(RedisKeys.STATUS));
        if (!status.containsKey("symbols")) {
            return Optional.empty();
        }
        final List<String> symbols = RedisKeys.storedSymbols(status);
        final Map<String, SavedTrades.SavedMarket> markets = new HashMap<>();
        try {
            final JournalPoint point = loadSlice(symbols, 0, markets);
            for (int from = MARKETS_PER_READ; from < symbols.size(); from += MARKETS_PER_READ) {
                loadSlice(symbols, from, markets);
            }
            return Optional.of(new SavedTrades(point, markets));
        } catch (final ClassCastException | IllegalArgumentException ex) {
            return Optional.empty();
        }
    }

    /** Reads some markets atomically, and returns the journal point that was stored at that moment. */
    private JournalPoint loadSlice(
            final List<String> symbols, final int from, final Map<String, SavedTrades.SavedMarket> markets) {
        final List<String> slice = symbols.subList(from, Math.min(from + MARKETS_PER_READ, symbols.size()));
        commands.multi();
        commands.hgetall(RedisKeys.STATUS);
        for (final String symbol : slice) {
            commands.hgetall(RedisKeys.minutes(symbol));
            commands.lrange(RedisKeys.trades(symbol), 0, -1);
            commands.get(RedisKeys.ticker(symbol));
        }
        final TransactionResult result = await(commands.exec());
        for (int i = 0; i < slice.size(); i++) {
            final Map<String, String> minutes = result.get(1 + KEYS_PER_MARKET * i);
            final List<String> trades = result.get(2 + KEYS_PER_MARKET * i);
            final String ticker = result.get(3 + KEYS_PER_MARKET * i);
            markets.put(
                    slice.get(i),
                    new SavedTrades.SavedMarket(
                            trades.stream().map(RedisDocuments::parseTrade).toList(),
                            minutes.entrySet().stream()
                                    .map(entry -> RedisDocuments.parseMinute(entry.getKey(), entry.getValue()))
                                    .toList(),
                            ticker == null ? 0 : RedisDocuments.parseOpen(ticker)));
        }
        return RedisKeys.parsePoint(result.get(0));
    }

    /**
     * Tries to become the active writer. The first image written afterwards must begin a rewrite.
     *
     * @param sequence the last journal event that this publisher has applied.
     * @return false if the lease was not acquired.
     * @throws RedisException if Redis does not respond.
     */
    boolean lead(final long sequence, final long nowNs) {
        if (!lease.take(sequence, nowNs)) {
            return false;
        }
        writtenMinute.clear();
        publishedTo.clear();
        final Map<String, String> status = await(commands.hgetall(RedisKeys.STATUS));
        savedSequence = RedisKeys.savedSequence(status);
        hasEarlierWrite = status.containsKey("symbols");
        if (hasEarlierWrite) {
            // The requests are pipelined, because a round trip for each market could outlast the lease.
            final Map<String, RedisFuture<String>> newest = new HashMap<>();
            for (final String symbol : RedisKeys.storedSymbols(status)) {
                newest.put(symbol, commands.lindex(RedisKeys.trades(symbol), 0));
            }
            newest.forEach((symbol, trade) -> publishedTo.put(symbol, sequenceOf(trade)));
        }
        return true;
    }

    /** Releases the lease if this publisher holds it. Redis errors are ignored, because the lease expires anyway. */
    void yield() {
        try {
            lease.release();
        } catch (final RedisException ex) {
            LOG.debug("could not release the Redis lease; it will expire", ex);
        }
    }

    /**
     * Writes an image and publishes it to subscribers, including trades that the previous writer did not publish.
     *
     * @param nowNs wall-clock time in ns since 1970.
     * @return false if the lease was lost, in which case nothing was written.
     * @throws RedisException if the write failed or its outcome is unknown.
     */
    boolean write(final RedisImage image, final long nowNs) {
        final RedisScript script = lease.script();
        for (final MarketImage market : image.markets()) {
            writeBook(market, script);
            // Write incremental changes only if the market's full history has already been written under this lease.
            if (market.complete() || writtenMinute.containsKey(market.symbol())) {
                writeHistory(market, script);
                writtenMinute.put(market.symbol(), market.newestMinute());
                publishedTo.put(market.symbol(), market.sequence());
            }
        }
        final Map<String, String> status;
        if (writtenMinute.keySet().containsAll(image.symbols())
                && writtenMinute.keySet().containsAll(image.delistedSymbols())) {
            status = RedisKeys.status(image, nowNs);
            script.add("HDEL", RedisKeys.STATUS, RedisKeys.SAVED_SEQUENCE);
            savedSequence = RedisKeys.savedSequence(status);
            hasEarlierWrite = true;
        } else {
            status = RedisKeys.interimStatus(image, nowNs, savedSequence);
        }
        script.set(RedisKeys.STATUS, status).add("PUBLISH", RedisKeys.STATUS_CHANNEL, RedisKeys.json(status));
        // If this fails, the progress recorded above is reset when the lease is next acquired.
        return script.run(commands);
    }

    /**
     * Checks that Redis responds.
     *
     * @throws RedisException if it does not.
     */
    void ping() {
        await(commands.ping());
    }

    @Override
    public void close() {
        connection.closeAsync();
        shutDown(client, resources);
    }

    private static void writeBook(final MarketImage market, final RedisScript script) {
        final String symbol = market.symbol();
        final String book = RedisDocuments.book(market);
        script.add("SET", RedisKeys.book(symbol), book).add("PUBLISH", RedisKeys.bookChannel(symbol), book);
        final String ticker = RedisDocuments.ticker(market);
        script.add("SET", RedisKeys.ticker(symbol), ticker).add("PUBLISH", RedisKeys.tickerChannel(symbol), ticker);
    }

    private void writeHistory(final MarketImage market, final RedisScript script) {
        final String symbol = market.symbol();
        if (market.complete()) {
            script.add("DEL", RedisKeys.trades(symbol), RedisKeys.minutes(symbol));
        }
        if (!market.newTrades().isEmpty()) {
            final List<String> trades = market.newTrades().stream()
                    .map(trade -> RedisDocuments.trade(symbol, trade).toString())
                    .toList();
            script.add("LPUSH", RedisKeys.trades(symbol), trades)
                    .add("LTRIM", RedisKeys.trades(symbol), "0", Integer.toString(RedisImager.LISTED_TRADES - 1));
        }
        final List<LastTrade> unpublishedTrades = unpublishedTrades(market);
        if (!unpublishedTrades.isEmpty()) {
            script.add("PUBLISH", RedisKeys.tradesChannel(symbol), RedisDocuments.trades(symbol, unpublishedTrades));
        }
        if (!market.minutes().isEmpty()) {
            final Map<String, String> minutes = new HashMap<>();
            market.minutes()
                    .forEach(minute -> minutes.put(Long.toString(minute.minute()), RedisDocuments.minute(minute)));
            script.set(RedisKeys.minutes(symbol), minutes);
        }
        if (!market.complete()) {
            final List<String> expired = expiredMinutes(market);
            if (!expired.isEmpty()) {
                script.add("HDEL", RedisKeys.minutes(symbol), expired);
            }
        }
    }

    /** Returns the trades not yet published to subscribers, or none if the publication history is unknown. */
    private List<LastTrade> unpublishedTrades(final MarketImage market) {
        final long before = publishedTo.getOrDefault(market.symbol(), hasEarlierWrite ? 0 : Long.MAX_VALUE);
        return market.newTrades().stream()
                .filter(trade -> trade.instrumentSequence() > before)
                .toList();
    }

    private static long sequenceOf(final RedisFuture<String> newestTrade) {
        try {
            final String newest = await(newestTrade);
            return newest == null ? 0 : RedisDocuments.parseTrade(newest).instrumentSequence();
        } catch (final RedisException | IllegalArgumentException ex) {
            if (ex instanceof RedisException && !String.valueOf(ex.getMessage()).contains("WRONGTYPE")) {
                // Continuing after a timeout, for example, would skip trades that have not been published yet.
                throw ex;
            }
            // The list is corrupt and will be rewritten.
            return Long.MAX_VALUE;
        }
    }

    private List<String> expiredMinutes(final MarketImage market) {
        final long before = writtenMinute.getOrDefault(market.symbol(), market.newestMinute());
        final long count = Math.max(0, Math.min(TradeWindow.MINUTES, market.newestMinute() - before));
        return LongStream.range(0, count)
                .mapToObj(i -> Long.toString(before - TradeWindow.MINUTES + 1 + i))
                .toList();
    }

    /** Waits for a response, for at most {@link #TIMEOUT}. */
    static <T> T await(final RedisFuture<T> future) {
        try {
            return future.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new RedisException("interrupted", ex);
        } catch (final ExecutionException ex) {
            throw new RedisException(ex.getCause());
        } catch (final TimeoutException ex) {
            throw new RedisException("Redis did not respond in time", ex);
        }
    }

    private static void shutDown(final RedisClient client, final ClientResources resources) {
        client.shutdownAsync(0, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        resources.shutdown(0, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
