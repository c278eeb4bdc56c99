package io.unidatum.exchange.benchmarks.cost;

import static io.unidatum.exchange.benchmarks.cost.Orders.MIDDLE;
import static io.unidatum.exchange.benchmarks.cost.Orders.STEP;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.state.requests.Sender;
import io.unidatum.exchange.engine.state.trading.TrailingStops;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.common.TimeInForce;

/**
 * The shared state in which the cases run. Each kind of state grows with the number of accounts. A kind that has a
 * fixed limit reaches it at {@link #FULL}.
 *
 * @param accounts the number of other customers, each with an API key and ten orders.
 */
record Crowd(int accounts) {
    static final int FULL = 100_000;
    static final int NEARLY_EMPTY = 20;

    static final int USD = 1;

    /** The market of most cases, in which the crowd bids far below the middle. */
    static final long PLAIN = 1;

    /** A market with asks of one lot each, ten to a price level from the middle upwards. */
    static final long DEEP = 2;

    /** A market with trailing stops. */
    static final long TRAILING = 3;

    /** A market in an auction, with triggered orders that cannot take part in it. */
    static final long AUCTION = 4;

    static final long CALLER = 1_001;
    static final long PARTNER = 1_002;

    /** The owner of the orders in the deep market. */
    static final long MAKER = 1_003;

    static final long PAUPER = 1_004;
    static final long FIRST = 10_000;

    static final PrincipalKey ACCOUNTS_SERVICE = new PrincipalKey(15, 0, 0, 15);

    private static final int MAX_MARKETS = 1_000;
    private static final int ORDERS_EACH = 10;
    private static final long FORTUNE = 1L << 57;
    private static final long SAVINGS = 1L << 40;

    int markets() {
        return Math.max((int) AUCTION, part(MAX_MARKETS));
    }

    /** The number of asks in the deep market. */
    int depth() {
        return Math.min(accounts, FULL) * 9 / 10;
    }

    static int baseOf(final long market) {
        return USD + (int) market;
    }

    static String nameOf(final int asset) {
        return "A" + asset;
    }

    CostExchange open(final int encoding) {
        final CostExchange exchange = new CostExchange();
        openMarkets(exchange, encoding);
        for (long account = CALLER; account <= PAUPER; account++) {
            exchange.operate(account, c -> c.createAccount(0));
        }
        for (int asset = USD; asset <= baseOf(AUCTION); asset++) {
            for (long account = CALLER; account < PAUPER; account++) {
                credit(exchange, account, asset, FORTUNE);
            }
        }
        for (int i = 0; i < accounts; i++) {
            addCustomer(exchange, i);
        }
        addConditionalOrders(exchange);
        for (int i = 0; i < depth(); i++) {
            final long ticks = MIDDLE + i / 10;
            exchange.trade(MAKER, c -> Orders.limit(c, DEEP, Side.SELL, ticks));
        }
        for (int i = 0; i < part(EngineLimits.MAX_SENDER_WINDOWS / Sender.MIN_WINDOW); i++) {
            exchange.trade(FIRST + i, c -> c.openSender(Sender.MIN_WINDOW));
        }
        return exchange;
    }

    private void openMarkets(final CostExchange exchange, final int encoding) {
        exchange.operate(0, c -> c.genesis(EngineFixture.OPERATOR, "cost", 1_000, 2_000));
        exchange.operate(0, c -> c.setEncodingVersion(encoding));
        exchange.operate(0, c -> c.setPrincipal(EngineFixture.GATEWAY, Role.GATEWAY, true));
        exchange.operate(0, c -> c.setPrincipal(ACCOUNTS_SERVICE, Role.ACCOUNTS, true));
        exchange.operate(0, c -> c.createAsset(USD, nameOf(USD)));
        exchange.operate(0, c -> c.setWithdrawalRules(USD, 0, 1, 0, true, ""));
        for (long i = 1; i <= markets(); i++) {
            final long market = i;
            final int base = baseOf(market);
            final String symbol = nameOf(base) + "/" + nameOf(USD);
            exchange.operate(0, c -> c.createAsset(base, nameOf(base)));
            exchange.operate(0, c -> c.createInstrument(market, symbol, base, USD, STEP, STEP, SAVINGS, 999_999));
        }
    }

    private void addCustomer(final CostExchange exchange, final int index) {
        final long account = FIRST + index;
        exchange.operate(account, c -> c.createAccount(0));
        credit(exchange, account, USD, SAVINGS);
        exchange.operate(account, c -> c.setApiKey(account, 1, true));
        if (index % 2 == 0) {
            exchange.operate(account, c -> c.setSpendingLimit(account, nameOf(USD), 1, SpendingPeriod.DAY));
            exchange.trade(account, c -> Orders.connection(c, ConnectionState.OPEN));
            exchange.trade(account, c -> c.setDeadManTimer(EngineLimits.MAX_DEAD_MAN_TIMEOUT_NS));
            exchange.trade(account, c -> c.requestWithdrawal(USD, STEP, 0, "address"));
        }
        for (int i = 0; i < ORDERS_EACH; i++) {
            final long other = 1 + (index * (long) ORDERS_EACH + i) % markets();
            final long market = i == 0 || other <= AUCTION ? PLAIN : other;
            exchange.trade(account, c -> Orders.limit(c, market, Side.BUY, 100 + index % 1_000));
        }
    }

    private void addConditionalOrders(final CostExchange exchange) {
        for (final long market : new long[] {PLAIN, TRAILING, AUCTION}) {
            exchange.trade(PARTNER, c -> Orders.limit(c, market, Side.SELL, MIDDLE));
            exchange.trade(CALLER, c -> Orders.limit(c, market, Side.BUY, MIDDLE));
        }
        for (int i = 0; i < part(TrailingStops.MAX_PER_INSTRUMENT - 1); i++) {
            credit(exchange, FIRST + i, baseOf(TRAILING), STEP);
            exchange.trade(FIRST + i, c -> Orders.trailingStop(c, TRAILING));
        }
        exchange.operate(0, c -> c.setInstrumentStatus(AUCTION, InstrumentStatus.AUCTION, "cost"));
        for (int i = 0; i < accounts / 10; i++) {
            exchange.trade(PARTNER, c -> Orders.stop(c, AUCTION, MIDDLE, TimeInForce.FOK));
        }
    }

    private int part(final int limit) {
        return (int) ((long) limit * Math.min(accounts, FULL) / FULL);
    }

    private static void credit(final CostExchange exchange, final long account, final int asset, final long amount) {
        exchange.operate(account, c -> c.adjust(asset, amount, "cost"));
    }
}
