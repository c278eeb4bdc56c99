package io.unidatum.exchange.benchmarks.capacity;

import io.unidatum.exchange.benchmarks.path.BulkSender;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.runtime.Sha256;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.DepositEncoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import java.nio.charset.StandardCharsets;

/**
 * Generates the markets, customers and orders of a run. Each market has its own base asset and its own seller.
 * Customers hold the common quote asset. Each customer's orders cycle through the markets, starting at one that depends
 * on the customer's number.
 */
final class Population {
    static final String CASH_NAME = "CASH";
    static final int CASH = 10;

    /** An asset that no account holds until the limit on balances is tested. */
    static final int SPARE = 11;

    /** A test account that also holds the quote asset, for withdrawals over REST. */
    static final long WITHDRAWING_ACCOUNT = 1005;

    private static final int FIRST_SAVINGS_ASSET = 12;
    private static final int SAVINGS_ASSETS = 20;
    private static final int FIRST_MARKET = 100;
    private static final long FIRST_SELLER = 10_000;
    private static final long FIRST_KEY = 1_000_000;

    /** Customer ids are in the same range as those of real sign-ups. Small ids would understate the memory use. */
    private static final long FIRST_CUSTOMER = ReservedAccounts.FIRST_PERSON + 100_000;

    private static final long FUNDS = 10_000 * Decimal8.ONE;
    private static final long TICK = Decimal8.ONE / 100;
    private static final long LOT = Decimal8.ONE / 100;
    private static final long ASK = 100 * Decimal8.ONE;
    private static final int BID_LEVELS = 997;

    private final Size size;
    private final Observer observer;
    private final BulkSender operator;
    private final BulkSender gateway;
    private long customers;
    private long keys;

    Population(final Size size, final Observer observer, final BulkSender operator, final BulkSender gateway) {
        this.size = size;
        this.observer = observer;
        this.operator = operator;
        this.gateway = gateway;
    }

    static String symbol(final long market) {
        return "M" + market + "/" + CASH_NAME;
    }

    void createMarkets() {
        operator.apply(1, (command, i) -> command.createAsset().assetId(CASH).name(CASH_NAME));
        operator.apply(
                1 + SAVINGS_ASSETS,
                (command, i) -> command.createAsset().assetId(SPARE + (int) i).name("S" + i));
        operator.apply(
                size.markets(),
                (command, i) -> command.createAsset().assetId(market(i)).name("M" + i));
        operator.apply(size.markets(), (command, i) -> command.createInstrument()
                .instrumentId(market(i))
                .symbol(symbol(i))
                .baseAsset(market(i))
                .quoteAsset(CASH)
                .tickSize(TICK)
                .lotSize(LOT)
                .maxOrderQuantity(FUNDS)
                .protectionBand(100_000));
        operator.apply(size.markets(), (command, i) -> command.account(FIRST_SELLER + i)
                .createAccount());
        operator.apply(size.markets(), (command, i) -> deposit(command, FIRST_SELLER + i, market(i)));
        operator.apply(size.markets(), (command, i) -> deposit(command, FIRST_SELLER + i, CASH));
        operator.apply(1, (command, i) -> deposit(command, WITHDRAWING_ACCOUNT, CASH));
        operator.apply(1, (command, i) -> command.setWithdrawalRules()
                .assetId(CASH)
                .enabled(BooleanType.TRUE)
                .reason("capacity drill"));
    }

    /** Creates and funds the customers, leaving room for the balances that {@link #trade} adds. */
    void createCustomers() {
        final long accounts = room(Resource.ACCOUNTS);
        operator.apply(accounts, this::newAccount);
        customers = accounts;
        operator.apply(customers, (command, i) -> deposit(command, customer(i), CASH));
        operator.apply(
                room(Resource.BALANCES) - room(Resource.POSITIONS),
                (command, i) -> deposit(command, customer(i), FIRST_SAVINGS_ASSET + (int) (i / customers)));
        final long count = room(Resource.API_KEYS);
        operator.apply(count, this::newKey);
        keys = count;
    }

    /** Makes trades, each of which gives its buyer a new position and a new balance. */
    void trade() {
        gateway.apply(size.markets(), (command, i) -> order(command, FIRST_SELLER + i, market(i))
                .side(Side.SELL)
                .price(ASK)
                .quantity(FUNDS));
        gateway.apply(room(Resource.POSITIONS) - size.markets(), (command, i) -> bid(command, i)
                .price(ASK));
    }

    void placeOrders() {
        gateway.apply(room(Resource.ORDERS), this::bid);
    }

    /**
     * Encodes a bid below the ask price. The index selects the customer and the market. {@code trade()} uses the same
     * mapping, so a bid with an index that it has used needs no new position or balance.
     */
    NewOrderEncoder bid(final CommandEncoder command, final long index) {
        return order(command, customer(index), market(index % customers + index / customers))
                .side(Side.BUY)
                .price(ASK - TICK * (1 + index % BID_LEVELS))
                .quantity(LOT);
    }

    /** Returns a market in which the customer has not traded: the last one in that customer's cycle. */
    int untradedMarket(final long index) {
        return market(index % customers + size.markets() - 1);
    }

    long customer(final long index) {
        return FIRST_CUSTOMER + index % customers;
    }

    void newAccount(final CommandEncoder command, final long index) {
        command.account(FIRST_CUSTOMER + customers + index).createAccount();
    }

    void newKey(final CommandEncoder command, final long index) {
        command.account(customer(keys + index))
                .setApiKey()
                .apiKeyId(FIRST_KEY + keys + index)
                .generation(1)
                .enabled(BooleanType.TRUE)
                .permissions()
                .read(true)
                .trade(true);
    }

    void newSpendingLimit(final CommandEncoder command, final long index) {
        command.account(customer(index % keys))
                .setSpendingLimit()
                .apiKeyId(FIRST_KEY + index % keys)
                .amount(FUNDS)
                .asset("M" + index / keys)
                .period(SpendingPeriod.DAY);
    }

    static DepositEncoder deposit(final CommandEncoder command, final long account, final int asset) {
        final DepositEncoder deposit =
                command.account(account).deposit().assetId(asset).amount(FUNDS);
        Hash256.put(deposit.depositId(), Sha256.of((account + " " + asset).getBytes(StandardCharsets.US_ASCII)));
        return deposit;
    }

    private static NewOrderEncoder order(final CommandEncoder command, final long account, final int market) {
        return command.account(account)
                .newOrder()
                .instrumentId(market)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC);
    }

    private int market(final long index) {
        return FIRST_MARKET + (int) (index % size.markets());
    }

    private long room(final Resource resource) {
        return size.filled(resource) - observer.usage().get(resource);
    }
}
