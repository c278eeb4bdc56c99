package io.unidatum.exchange.benchmarks.width;

import io.unidatum.exchange.benchmarks.path.AccountKeys;
import io.unidatum.exchange.benchmarks.path.BulkSender;
import io.unidatum.exchange.benchmarks.path.DurableExchange;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.Sha256;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.DepositEncoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * Gives a new exchange a {@link Shape}. The state machine executes every order, so its state, the gateway's and the
 * ledger are those of real trading. Only the times in the ledger are changed afterwards.
 */
final class ShapedExchange {
    /** The measured account. */
    static final long ACCOUNT = AccountKeys.FIRST_ACCOUNT;

    static final int BUSIEST_MARKET = 100;
    static final long TICK = Decimal8.ONE / 100;
    static final long LOT = Decimal8.ONE / 100;

    private static final int USD = 2;
    private static final int DEC_USD = 1;
    private static final int BTC_USD = 2;
    private static final long FIRST_CUSTOMER = ReservedAccounts.FIRST_PERSON + 100_000;
    private static final long MAX_ORDER = 10_000 * Decimal8.ONE;

    /** The deposits of an asset add up to this many whole units, far below the limit on its total. */
    private static final long FUNDS = 1_000_000_000;

    private static final long PRICE = 100 * Decimal8.ONE;
    private static final int BID_LEVELS = 997;
    private static final int TEN_PERCENT = 100_000;
    private static final Duration PROOF_TIMEOUT = Duration.ofMinutes(3);

    private final DurableExchange exchange;
    private final Shape shape;

    ShapedExchange(final DurableExchange exchange, final Shape shape) {
        this.exchange = exchange;
        this.shape = shape;
    }

    /** Fills the exchange, and returns the values of the variables that describe it in {@code cases.txt}. */
    Map<String, String> fill() throws IOException, InterruptedException, SQLException {
        final RunningExchange running = exchange.running();
        final Instant middle;
        try (ClientDriver driver = ClientDriver.launch(new ClientDriverContext());
                BulkSender operator = new BulkSender(running, driver, "operator");
                BulkSender gateway = new BulkSender(running, driver, "gateway")) {
            operator.expectProofs();
            createMarkets(operator);
            createCustomers(operator);

            gateway.apply(2, (command, i) -> match(command, i, BTC_USD, ACCOUNT + 1));
            gateway.apply(2L * shape.trades(), (command, i) -> match(command, i, market(i / 2), customer(i / 2)));
            exchange.awaitReaders();
            middle = Backdating.spread(running, shape.days());

            gateway.apply(2, (command, i) -> match(command, i, DEC_USD, ACCOUNT + 1));
            gateway.apply(shape.orders(), (command, i) -> order(command, ACCOUNT, market(i), Side.BUY)
                    .price(PRICE - TICK * (1 + i % BID_LEVELS)));
        }

        exchange.awaitReaders();
        Await.until("there is a proof of reserves", PROOF_TIMEOUT, () -> running.trader(ACCOUNT)
                .get("/api/v1/account/proof")
                .isOk());

        return Map.of(
                "middle", Long.toString(middle.toEpochMilli()),
                "dayAfter", Long.toString(middle.plus(Duration.ofDays(1)).toEpochMilli()),
                "settledTrade", Long.toString(new LedgerQueries(running).number("SELECT max(trade_id) FROM trades")));
    }

    /** Each market has a base asset with the market's id. */
    private void createMarkets(final BulkSender operator) {
        operator.apply(shape.markets(), (command, i) -> command.createAsset()
                .assetId(BUSIEST_MARKET + (int) i)
                .name("M" + i));
        operator.apply(shape.markets(), (command, i) -> command.createInstrument()
                .instrumentId(BUSIEST_MARKET + i)
                .symbol("M" + i + "/USD")
                .baseAsset(BUSIEST_MARKET + (int) i)
                .quoteAsset(USD)
                .tickSize(TICK)
                .lotSize(LOT)
                .maxOrderQuantity(MAX_ORDER)
                .protectionBand(TEN_PERCENT));
        operator.apply(shape.markets(), (command, i) -> deposit(command, ACCOUNT, BUSIEST_MARKET + (int) i, FUNDS));
        operator.apply(1, (command, i) -> command.setWithdrawalRules()
                .assetId(BUSIEST_MARKET)
                .enabled(BooleanType.TRUE)
                .reason("benchmark"));
    }

    private void createCustomers(final BulkSender operator) {
        operator.apply(shape.accounts(), (command, i) -> command.account(FIRST_CUSTOMER + i)
                .createAccount());
        operator.apply(
                shape.accounts(), (command, i) -> deposit(command, FIRST_CUSTOMER + i, USD, FUNDS / shape.accounts()));
    }

    /** Every second trade or order is in the busiest market. */
    private int market(final long index) {
        return BUSIEST_MARKET + (index % 2 == 0 ? 0 : (int) (index / 2 % shape.markets()));
    }

    /** A customer buys in the busiest market and in one other, if there are at least as many customers as markets. */
    private long customer(final long trade) {
        final int usable = Math.max(1, shape.accounts() / shape.markets()) * shape.markets();

        return FIRST_CUSTOMER + trade / 2 % usable % shape.accounts();
    }

    /** Encodes the measured account's sell order for an even index, and the matching buy order for an odd one. */
    private static void match(final CommandEncoder command, final long index, final int market, final long buyer) {
        final boolean sells = index % 2 == 0;
        order(command, sells ? ACCOUNT : buyer, market, sells ? Side.SELL : Side.BUY)
                .price(PRICE);
    }

    private static NewOrderEncoder order(
            final CommandEncoder command, final long account, final int market, final Side side) {
        return command.account(account)
                .newOrder()
                .instrumentId(market)
                .side(side)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .quantity(LOT);
    }

    private static void deposit(final CommandEncoder command, final long account, final int asset, final long units) {
        final DepositEncoder deposit =
                command.account(account).deposit().assetId(asset).amount(units * Decimal8.ONE);
        Hash256.put(deposit.depositId(), Sha256.of((account + " " + asset).getBytes(StandardCharsets.US_ASCII)));
    }
}
