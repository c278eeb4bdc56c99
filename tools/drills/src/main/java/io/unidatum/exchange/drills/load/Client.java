package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.drills.history.Request;
import io.unidatum.exchange.drills.history.RequestIds;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One client of an account. It chooses requests at random, using its own seed and the account's shared order list.
 * Confined to the load's thread.
 */
final class Client {
    private static final int STEPS = 10;
    private static final int LOTS = 20;
    private static final int FEW = 4;
    private static final int MANY = 40;

    private final LoadSettings settings;
    private final int number;
    private final long account;
    private final AccountOrders orders;
    private final Attempts attempts;
    private final Random random;
    private final AtomicInteger inFlight = new AtomicInteger();
    private long count;

    Client(
            final LoadSettings settings,
            final int number,
            final long account,
            final AccountOrders orders,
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

    private Call next() {
        final int open = orders.count();
        final int draw = random.nextInt(100);
        final AccountOrders.Known known = open < FEW ? null : orders.any(random);
        if (draw < 15) {
            return read(known);
        }
        if (known == null || (draw < 60 && open < MANY)) {
            return place();
        }
        return draw < 72 && known.orderId() != 0 ? amend(known) : cancel(known);
    }

    private Call place() {
        final Market market = Market.ALL.get(random.nextInt(Market.ALL.size()));
        final String side = random.nextBoolean() ? "buy" : "sell";
        final int draw = random.nextInt(20);
        final long price = market.price(random.nextInt(2 * STEPS + 1) - STEPS);
        final long quantity = market.quantity(1 + random.nextInt(LOTS));
        final String key = key();
        final String id = RequestIds.ofIdempotencyKey(account, key);
        final Request request = draw == 0
                ? Request.market(id, key, market.symbol(), side, quantity)
                : Request.limit(id, key, market.symbol(), side, draw < 4 ? "IOC" : "GTC", price, quantity);
        return new Call(account, number, key, request, orders.sent(key, market));
    }

    private Call amend(final AccountOrders.Known known) {
        final String key = key();
        return new Call(
                account,
                number,
                key,
                Request.amend(
                        RequestIds.ofIdempotencyKey(account, key),
                        known.orderId(),
                        known.market().price(random.nextInt(2 * STEPS + 1) - STEPS),
                        known.market().quantity(1 + random.nextInt(LOTS))),
                known);
    }

    private Call cancel(final AccountOrders.Known known) {
        final String key = key();
        final String id = RequestIds.ofIdempotencyKey(account, key);
        return new Call(
                account,
                number,
                key,
                known.orderId() == 0 ? Request.cancel(id, known.clientOrderId()) : Request.cancel(id, known.orderId()),
                known);
    }

    private Call read(final AccountOrders.Known known) {
        final int draw = random.nextInt(10);
        final long minSequence = random.nextInt(4) == 0 ? 0 : orders.sequence();
        final Request request;
        if (draw < 6 && known != null && known.orderId() != 0) {
            request = Request.readOrder(known.orderId(), minSequence);
        } else {
            request = draw < 8 ? Request.readBalance(minSequence) : Request.readOpenOrders(minSequence);
        }
        return new Call(account, number, null, request, known);
    }

    private String key() {
        return settings.name() + number + "-" + count++;
    }
}
