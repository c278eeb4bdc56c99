package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Duration;

/**
 * Suspends a gateway with SIGSTOP and resumes it when healed. Without a restart, it must again serve health checks,
 * orders, reads and market data.
 */
public final class GatewayPause implements Fault {
    /** An account reserved for this fault's probe orders. */
    private static final long ACCOUNT = 1_098;

    private static final int OK = 200;
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(30);

    private final RunningExchange exchange;
    private final int copy;
    private final String name;
    private final Pause pause;
    private long pid;

    public GatewayPause(final RunningExchange exchange, final int copy) {
        this.exchange = exchange;
        this.copy = copy;
        name = copy == 0 ? "gateway" : "gateway-" + copy;
        pause = new Pause(exchange, "one of " + exchange.copies("GATEWAYS"), name);
    }

    @Override
    public String description() {
        return pause.description();
    }

    @Override
    public void begin() {
        pid = exchange.processes().pid(name);
        pause.begin();
    }

    @Override
    public void heal() {
        pause.heal();
    }

    @Override
    public void checkHealed(final Verdict verdict) {
        String wrong = null;
        try {
            Await.until(name + " is healthy", RECOVERY_TIMEOUT, () -> "healthy"
                    .equals(exchange.health(copy).path("status").asText()));
            Await.until(name + " takes, shows and cancels an order", RECOVERY_TIMEOUT, this::serves);
            Await.until(name + " has fresh market data", RECOVERY_TIMEOUT, this::hasMarketData);
        } catch (final RuntimeException ex) {
            wrong = description() + ": " + ex.getMessage();
        }
        if (wrong == null && exchange.processes().pid(name) != pid) {
            wrong = description() + ": it was started again";
        }
        verdict.check("a paused gateway recovers by itself and serves everything", wrong == null, wrong);
    }

    private boolean serves() {
        final Trader trader = exchange.trader(ACCOUNT, copy);
        final String order =
                trader.place(Trader.limit("DEC/USD", "buy", "1", "90")).text("order_id");
        return !order.isEmpty()
                && trader.get("/api/v1/orders/" + order).status() == OK
                && trader.cancel(order).status() == OK;
    }

    private boolean hasMarketData() {
        final RestResponse book = exchange.trader(ACCOUNT, copy).get("/api/v1/market/DEC-USD/orderbook");
        return book.status() == OK && !book.body().path("stale").asBoolean();
    }
}
