package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.drills.history.RecordedRequest;
import io.unidatum.exchange.drills.history.RequestIds;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One client of an account. It chooses requests at random, using its own seed and the account's shared order list.
 * Confined to the load's thread.
 */
final class LoadClient {
    private static final int STEPS = 10;
    private static final int LOTS = 20;
    private static final int FEW = 4;
    private static final int MANY = 40;

    private final LoadSettings settings;
    private final int number;
    private final long account;
    private final SharedOrders orders;
    private final Attempts attempts;
    private final Random random;
    private final AtomicInteger inFlight = new AtomicInteger();
    private long count;

    LoadClient(
            final LoadSettings settings,
            final int number,
            final long account,
            final SharedOrders orders,
            final Attempts attempts) {
        this.settings = settings;
        this.number = number;
        this.account = account;
        this.orders = orders;
        this.attempts = attempts;
        this.random = new Random(settings.seed() * 1_000_003 + number);
    }

    /** Sends the next request; returns false if the client is at its in-flight limit. */
    boolean sendNext() {
        if (inFlight.get() >= settings.inFlight()) {
            return false;
        }
        inFlight.incrementAndGet();
        attempts.send(next(), orders, inFlight::decrementAndGet);
        return true;
    }

    private LoadCall next() {
        final int open = orders.count();
        final int draw = random.nextInt(100);
        final SharedOrders.Known known = open < FEW ? null : orders.any(random);
        if (draw < 15) {
            return read(known);
        }
        if (known == null || (draw < 60 && open < MANY)) {
            return place();
        }
        return draw < 72 && known.orderId() != 0 ? amend(known) : cancel(known);
    }

    private LoadCall place() {
        final LoadMarket market = LoadMarket.ALL.get(random.nextInt(LoadMarket.ALL.size()));
        final String side = random.nextBoolean() ? "buy" : "sell";
        final int draw = random.nextInt(20);
        final long price = market.price(random.nextInt(2 * STEPS + 1) - STEPS);
        final long quantity = market.quantity(1 + random.nextInt(LOTS));
        final String key = key();
        final String id = RequestIds.ofIdempotencyKey(account, key);
        final RecordedRequest request = draw == 0
                ? RecordedRequest.market(id, key, market.symbol(), side, quantity)
                : RecordedRequest.limit(id, key, market.symbol(), side, draw < 4 ? "IOC" : "GTC", price, quantity);
        return new LoadCall(account, number, key, request, orders.sent(key, market));
    }

    private LoadCall amend(final SharedOrders.Known known) {
        final String key = key();
        return new LoadCall(
                account,
                number,
                key,
                RecordedRequest.amend(
                        RequestIds.ofIdempotencyKey(account, key),
                        known.orderId(),
                        known.market().price(random.nextInt(2 * STEPS + 1) - STEPS),
                        known.market().quantity(1 + random.nextInt(LOTS))),
                known);
    }

    private LoadCall cancel(final SharedOrders.Known known) {
        final String key = key();
        final String id = RequestIds.ofIdempotencyKey(account, key);
        return new LoadCall(
                account,
                number,
                key,
                known.orderId() == 0
                        ? RecordedRequest.cancel(id, known.clientOrderId())
                        : RecordedRequest.cancel(id, known.orderId()),
                known);
    }

    private LoadCall read(final SharedOrders.Known known) {
        final int draw = random.nextInt(10);
        final long minSequence = random.nextInt(4) == 0 ? 0 : orders.sequence();
        final RecordedRequest request;
        if (draw < 6 && known != null && known.orderId() != 0) {
            request = RecordedRequest.readOrder(known.orderId(), minSequence);
        } else {
            request = draw < 8 ? RecordedRequest.readBalance(minSequence) : RecordedRequest.readOpenOrders(minSequence);
        }
        return new LoadCall(account, number, null, request, known);
    }

    private String key() {
        return settings.name() + number + "-" + count++;
    }
}
