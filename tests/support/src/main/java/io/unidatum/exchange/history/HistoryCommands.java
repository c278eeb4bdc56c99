package io.unidatum.exchange.history;

import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.Hash256Encoder;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.order.DepositEncoder;
import io.unidatum.exchange.sbe.order.EndWithdrawalEncoder;
import io.unidatum.exchange.sbe.order.GenesisEncoder;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.NewOcoEncoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.NewOrderListEncoder;
import io.unidatum.exchange.sbe.order.SetPrincipalEncoder;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes commands one at a time into a reused buffer. */
final class HistoryCommands {
    /** The fields of an order. Zero or empty values mean absent. */
    static final class Order {
        long instrument;
        Side side = Side.BUY;
        OrderType type = OrderType.LIMIT;
        TimeInForce timeInForce = TimeInForce.GTC;
        SelfTradePrevention prevention = SelfTradePrevention.CANCEL_NEWEST;
        boolean postOnly;
        boolean reduceOnly;
        boolean persistent;
        long price;
        long quantity;
        long stopPrice;
        long displayQuantity;
        long expireTime;
        long quoteAmount;
        long trailingOffset;
        int trailingRate;
        long connection;
        String clientOrderId = "";
    }

    private static final int CAPACITY = 4096;
    private static final long VALID_NS = 20_000_000_000L;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CAPACITY]);
    private final CommandEncoder commands = new CommandEncoder(buffer, 0);
    private long requestId;
    private long account;
    private long connection;
    private long nowNs;

    UnsafeBuffer buffer() {
        return buffer;
    }

    /** Begins a command for the given account. */
    HistoryCommands of(final long newAccount, final long newNowNs) {
        buffer.setMemory(0, CAPACITY, (byte) 0);
        requestId++;
        account = newAccount;
        connection = 0;
        nowNs = newNowNs;
        return this;
    }

    int genesis(final long operator) {
        final GenesisEncoder encoder = next().genesis();
        key(encoder.operatorKey(), operator);
        encoder.clusterName("history").makerRate(1_000).takerRate(2_500);
        return length();
    }

    int principal(final long key, final Role role) {
        final SetPrincipalEncoder encoder = next().setPrincipal();
        key(encoder.publicKey(), key);
        encoder.role(role).enabled(BooleanType.TRUE);
        return length();
    }

    int encodingVersion(final int version) {
        next().setEncodingVersion().encodingVersion(version);
        return length();
    }

    /** Creates a sub-account without using the account's API key, which may have spending limits. */
    int subAccount(final String name) {
        next().actor(0).setSubAccount().subAccount(0).name(name);
        return length();
    }

    int transfer(final boolean toSubAccount, final int asset, final long amount) {
        final long sub = ReservedAccounts.FIRST_SUB_ACCOUNT;
        next().actor(0)
                .transfer()
                .fromAccount(toSubAccount ? account : sub)
                .toAccount(toSubAccount ? sub : account)
                .assetId(asset)
                .amount(amount);
        return length();
    }

    int feeTier(final int tier, final int makerRate, final int takerRate) {
        next().setFeeTier().feeTier((short) tier).makerRate(makerRate).takerRate(takerRate);
        return length();
    }

    int volumeTier(final int tier, final int asset, final long minVolume) {
        next().setVolumeTier().feeTier((short) tier).assetId(asset).minVolume(minVolume);
        return length();
    }

    int marketFees(final long instrument, final int makerRate, final boolean enabled) {
        next().setMarketFees()
                .instrumentId(instrument)
                .feeTier((short) 0)
                .makerRate(makerRate)
                .takerRate(2_000)
                .enabled(enabled ? BooleanType.TRUE : BooleanType.FALSE);
        return length();
    }

    int protection(final long instrument, final long quantity, final long windowNs, final long freezeNs) {
        next().setMakerProtection()
                .instrumentId(instrument)
                .quantity(quantity)
                .windowNs(windowNs)
                .freezeNs(freezeNs);
        return length();
    }

    int withdrawalRules(final int asset, final long fee, final long minimum, final long dailyLimit) {
        next().setWithdrawalRules()
                .assetId(asset)
                .fee(fee)
                .minimum(minimum)
                .dailyLimit(dailyLimit)
                .enabled(BooleanType.TRUE)
                .reason("history");
        return length();
    }

    int withdraw(final int asset, final long amount, final long maxFee) {
        next().requestWithdrawal().assetId(asset).amount(amount).maxFee(maxFee).address("DEC" + requestId);
        return length();
    }

    int endWithdrawal(final long id, final boolean paid, final long networkFee) {
        final EndWithdrawalEncoder encoder = next().endWithdrawal();
        encoder.withdrawalId(id)
                .networkFee(networkFee)
                .state(paid ? WithdrawalState.COMPLETED : WithdrawalState.FAILED)
                .reason(paid ? "" : "history");
        if (paid) {
            key(encoder.transactionId(), id);
        }
        return length();
    }

    int asset(final int id, final String name) {
        next().createAsset().assetId(id).name(name);
        return length();
    }

    int instrument(
            final long id, final String symbol, final int base, final int quote, final long step, final long largest) {
        next().createInstrument()
                .instrumentId(id)
                .symbol(symbol)
                .baseAsset(base)
                .quoteAsset(quote)
                .tickSize(step)
                .lotSize(step)
                .maxOrderQuantity(largest)
                .protectionBand(50_000);
        return length();
    }

    int createAccount() {
        next().createAccount();
        return length();
    }

    int activate() {
        next().setAccount().status(AccountStatus.ACTIVE).reason("again");
        return length();
    }

    int deposit(final int asset, final long amount, final long depositId) {
        final DepositEncoder encoder = next().deposit();
        encoder.assetId(asset).amount(amount);
        key(encoder.depositId(), depositId);
        return length();
    }

    int capacity(final Capacity limits) {
        limits.encode(next().setCapacity().reason("history").limits());
        return length();
    }

    int adjust(final int asset, final long amount) {
        next().adjustBalance().assetId(asset).amount(amount).reason("random");
        return length();
    }

    int stateHash() {
        next().recordStateHash();
        return length();
    }

    int order(final Order order) {
        connection = order.connection;
        put(next().newOrder(), order);
        return length();
    }

    int list(final ListType type, final List<Order> orders) {
        final NewOrderListEncoder list = next().newOrderList().listType(type).clientListId("list " + requestId);
        final NewOrderListEncoder.OrdersEncoder group = list.ordersCount(orders.size());
        for (final Order order : orders) {
            put(new NewOrderEncoder().wrap(buffer, list.limit() - CommandHeaderEncoder.ENCODED_LENGTH), order);
            group.next();
        }
        return length();
    }

    /** Creates the API key that the account's commands use. */
    int apiKey() {
        next().setApiKey().apiKeyId(70 + account).enabled(BooleanType.TRUE);
        return length();
    }

    int spendingLimit(final String asset, final long amount) {
        new SpendingLimit(asset, amount, SpendingPeriod.HOUR).encode(next(), 70 + account);
        return length();
    }

    private static void put(final NewOrderEncoder encoder, final Order order) {
        encoder.instrumentId(order.instrument)
                .side(order.side)
                .orderType(order.type)
                .timeInForce(order.timeInForce)
                .selfTradePrevention(order.prevention)
                .price(order.price)
                .quantity(order.quantity)
                .clientOrderId(order.clientOrderId)
                .stopPrice(order.stopPrice)
                .displayQuantity(order.displayQuantity)
                .expireTime(order.expireTime)
                .quoteAmount(order.quoteAmount)
                .trailingOffset(order.trailingOffset)
                .trailingRate(order.trailingRate);
        encoder.flags().postOnly(order.postOnly).reduceOnly(order.reduceOnly).persistent(order.persistent);
    }

    /** Encodes an OCO pair. The order's price applies to the limit leg, and its stop price to the stop leg. */
    int oco(final Order order, final long stopLimitPrice) {
        connection = order.connection;
        final NewOcoEncoder encoder = next().newOco();
        encoder.instrumentId(order.instrument)
                .side(order.side)
                .timeInForce(order.timeInForce)
                .selfTradePrevention(order.prevention)
                .quantity(order.quantity)
                .limitPrice(order.price)
                .stopPrice(order.stopPrice)
                .stopLimitPrice(stopLimitPrice)
                .expireTime(order.expireTime);
        encoder.flags().postOnly(order.postOnly).reduceOnly(order.reduceOnly).persistent(order.persistent);
        return length();
    }

    int cancel(final long orderId) {
        next().cancelOrder().orderId(orderId);
        return length();
    }

    int amend(final long orderId, final long newPrice, final long newQuantity, final long newStopPrice) {
        next().amendOrder()
                .orderId(orderId)
                .newPrice(newPrice)
                .newQuantity(newQuantity)
                .newStopPrice(newStopPrice);
        return length();
    }

    int massCancel(final long instrument, final Side side) {
        next().massCancel().instrumentId(instrument).side(side);
        return length();
    }

    int killSwitch() {
        next().killSwitch().reason("random");
        return length();
    }

    /** Encodes a mass quote from alternating prices and quantities. A negative quantity is a sell. */
    int massQuote(final long instrument, final boolean postOnly, final long... quotes) {
        final MassQuoteEncoder encoder = next().massQuote();
        encoder.instrumentId(instrument).selfTradePrevention(SelfTradePrevention.CANCEL_OLDEST);
        encoder.flags().postOnly(postOnly);
        final MassQuoteEncoder.QuotesEncoder group = encoder.quotesCount(quotes.length / 2);
        for (int i = 0; i < quotes.length; i += 2) {
            group.next()
                    .price(quotes[i])
                    .quantity(Math.abs(quotes[i + 1]))
                    .side(quotes[i + 1] > 0 ? Side.BUY : Side.SELL);
        }
        return length();
    }

    int connection(final long id, final ConnectionState state, final long graceNs) {
        connection = id;
        next().setConnection().sessionId(1).gracePeriodNs(graceNs).state(state);
        return length();
    }

    int deadMan(final long timeoutNs) {
        next().setDeadManTimer().timeoutNs(timeoutNs);
        return length();
    }

    int status(final long instrument, final InstrumentStatus status, final long durationNs) {
        next().setInstrumentStatus()
                .instrumentId(instrument)
                .status(status)
                .reason("random")
                .durationNs(durationNs);
        return length();
    }

    int rules(final long instrument, final long largest, final int collar, final long haltNs, final long auctionNs) {
        next().setInstrumentRules()
                .instrumentId(instrument)
                .maxOrderQuantity(largest)
                .haltDurationNs(haltNs)
                .auctionDurationNs(auctionNs)
                .protectionBand(60_000)
                .collar(collar)
                .reason("random");
        return length();
    }

    int limits(final long instrument, final long quantity, final long notional, final long position) {
        next().setAccountLimits()
                .instrumentId(instrument)
                .maxOrderQuantity(quantity)
                .maxOrderNotional(notional)
                .maxPosition(position)
                .reason("random");
        return length();
    }

    private CommandEncoder next() {
        return commands.requestId(7, requestId)
                .account(account)
                .actor(account == 0 ? 0 : 70 + account)
                .connectionId(connection)
                .validUntil(nowNs + VALID_NS);
    }

    private static void key(final Hash256Encoder encoder, final long value) {
        encoder.w0(value).w1(0).w2(0).w3(0);
    }

    private int length() {
        return commands.length();
    }
}
