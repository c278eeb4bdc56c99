package io.unidatum.exchange.node;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.Hash256Encoder;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.DepositEncoder;
import io.unidatum.exchange.sbe.order.GenesisEncoder;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.SetPrincipalEncoder;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes commands for tests. Each has a fresh random request id and is valid for 25 s. Thread safe. */
public final class TestCommands {
    private static final int MAX_LENGTH = 2048;
    private static final long VALID_NS = TimeUnit.SECONDS.toNanos(25);
    private static final Random RANDOM = new Random();

    private TestCommands() {}

    /** A command encoded at offset 0 of a buffer, with its request id. */
    public record Command(UnsafeBuffer buffer, long requestIdHigh, long requestIdLow) {
        /** Returns a copy of this command signed with the given key. */
        public Command provenBy(final Ed25519Key sender) {
            final int length = buffer.capacity();
            final UnsafeBuffer proven = new UnsafeBuffer(new byte[length + CommandProof.LENGTH]);
            proven.putBytes(0, buffer, 0, length);
            CommandProof.append(proven, 0, length, sender::sign);
            return new Command(proven, requestIdHigh, requestIdLow);
        }
    }

    /** Initialises the exchange. */
    public static Command genesis(final byte[] operatorKey, final int makerRate, final int takerRate) {
        return encode(0, command -> {
            final GenesisEncoder encoder = command.genesis();
            put(encoder.operatorKey(), operatorKey);
            encoder.clusterName("test").makerRate(makerRate).takerRate(takerRate);
        });
    }

    /** Grants or revokes a key's role. */
    public static Command setPrincipal(final byte[] publicKey, final Role role, final boolean enabled) {
        return encode(0, command -> {
            final SetPrincipalEncoder encoder = command.setPrincipal();
            put(encoder.publicKey(), publicKey);
            encoder.role(role).enabled(enabled ? BooleanType.TRUE : BooleanType.FALSE);
        });
    }

    public static Command createAsset(final int assetId, final String name) {
        return encode(0, command -> command.createAsset().assetId(assetId).name(name));
    }

    /** Creates an instrument with a protection band of 5 %. */
    public static Command createInstrument(
            final long instrumentId,
            final String symbol,
            final int baseAsset,
            final int quoteAsset,
            final long tickSize,
            final long lotSize,
            final long maxOrderQuantity) {
        return encode(0, command -> command.createInstrument()
                .instrumentId(instrumentId)
                .symbol(symbol)
                .baseAsset(baseAsset)
                .quoteAsset(quoteAsset)
                .tickSize(tickSize)
                .lotSize(lotSize)
                .maxOrderQuantity(maxOrderQuantity)
                .protectionBand(50_000));
    }

    /** Sets an instrument's status until it is changed again. */
    public static Command setInstrumentStatus(final long instrumentId, final InstrumentStatus status) {
        return setInstrumentStatus(instrumentId, status, 0);
    }

    /** Sets an instrument's status for a limited time. */
    public static Command setInstrumentStatus(
            final long instrumentId, final InstrumentStatus status, final long durationNs) {
        return encode(0, command -> command.setInstrumentStatus()
                .instrumentId(instrumentId)
                .status(status)
                .reason("test")
                .durationNs(durationNs));
    }

    /** Creates an account in fee tier 0. */
    public static Command createAccount(final long account) {
        return encode(account, command -> command.createAccount().feeTier((short) 0));
    }

    /** Sets an account's status without limits. */
    public static Command setAccount(final long account, final AccountStatus status) {
        return encode(account, command -> command.setAccount()
                .status(status)
                .feeTier((short) 0)
                .maxOpenOrders(0)
                .maxOrdersPerSecond(0)
                .reason("test"));
    }

    /** Sets an account's risk limits in all instruments; a limit of 0 means unlimited. */
    public static Command accountLimits(
            final long account, final long maxQuantity, final long maxNotional, final long maxPosition) {
        return encode(account, command -> command.setAccountLimits()
                .instrumentId(0)
                .maxOrderQuantity(maxQuantity)
                .maxOrderNotional(maxNotional)
                .maxPosition(maxPosition)
                .reason("test"));
    }

    /** Credits an account under a random deposit id. */
    public static Command deposit(final long account, final int assetId, final long amount) {
        return deposit(account, assetId, amount, 0);
    }

    /**
     * Credits an account under a random deposit id. The command declares that the ledger contains no deposit with that
     * id up to {@code checkedSequence}.
     */
    public static Command deposit(
            final long account, final int assetId, final long amount, final long checkedSequence) {
        final byte[] depositId = new byte[PrincipalKey.LENGTH];
        RANDOM.nextBytes(depositId);
        return encode(account, command -> {
            final DepositEncoder encoder = command.deposit().checkedSequence(checkedSequence);
            encoder.assetId(assetId).amount(amount);
            put(encoder.depositId(), depositId);
        });
    }

    /** Allows withdrawals of an asset, without a daily limit. */
    public static Command withdrawalRules(final int assetId, final long fee, final long minimum) {
        return encode(0, command -> command.setWithdrawalRules()
                .assetId(assetId)
                .fee(fee)
                .minimum(minimum)
                .dailyLimit(0)
                .enabled(BooleanType.TRUE)
                .reason("test"));
    }

    /** Requests a withdrawal, accepting any fee. */
    public static Command requestWithdrawal(
            final long account, final int assetId, final long amount, final String address) {
        return encode(account, command -> command.requestWithdrawal()
                .assetId(assetId)
                .amount(amount)
                .maxFee(Long.MAX_VALUE - 1)
                .address(address));
    }

    /** A limit order, good till cancelled, without a client order id. */
    public static Command limitOrder(
            final long account, final long instrumentId, final Side side, final long price, final long quantity) {
        return order(account, instrumentId, side, OrderType.LIMIT, TimeInForce.GTC, price, quantity);
    }

    /** An order of any type, without a client order id. */
    public static Command order(
            final long account,
            final long instrumentId,
            final Side side,
            final OrderType type,
            final TimeInForce timeInForce,
            final long price,
            final long quantity) {
        return encode(account, command -> command.newOrder()
                .instrumentId(instrumentId)
                .side(side)
                .orderType(type)
                .timeInForce(timeInForce)
                .selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST)
                .price(price)
                .quantity(quantity));
    }

    public static Command cancelOrder(final long account, final long orderId) {
        return encode(account, command -> command.cancelOrder().orderId(orderId).clientOrderId(""));
    }

    /** Sets the encoding version. */
    public static Command setEncodingVersion(final int version) {
        return encode(0, command -> command.setEncodingVersion().encodingVersion(version));
    }

    /** Replaces an account's quotes with {@code levels} quotes of equal quantity, one tick apart. */
    public static Command massQuote(
            final long account,
            final long instrumentId,
            final Side side,
            final long quantity,
            final long firstPrice,
            final long tick,
            final int levels) {
        return massQuote(account, instrumentId, levels, (quote, level) -> quote.price(firstPrice + level * tick)
                .quantity(quantity)
                .side(side));
    }

    /** Replaces an account's quotes with {@code levels} quotes, each of which the callback fills in. */
    public static Command massQuote(
            final long account,
            final long instrumentId,
            final int levels,
            final ObjIntConsumer<MassQuoteEncoder.QuotesEncoder> level) {
        return encode(account, command -> {
            final MassQuoteEncoder encoder = command.massQuote();
            encoder.instrumentId(instrumentId).selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST);
            final MassQuoteEncoder.QuotesEncoder quotes = encoder.quotesCount(levels);
            for (int i = 0; i < levels; i++) {
                level.accept(quotes.next(), i);
            }
        });
    }

    /** Sets the state of a logical connection to open, lost or closed. */
    public static Command setConnection(
            final long account, final long connectionId, final long gracePeriodNs, final ConnectionState state) {
        return under(connectionId, encode(account, command -> command.setConnection()
                .sessionId(1)
                .gracePeriodNs(gracePeriodNs)
                .state(state)));
    }

    /** Sets a command's logical connection id in place, and returns the command. */
    public static Command under(final long connectionId, final Command command) {
        new CommandHeaderEncoder()
                .wrap(command.buffer(), MessageHeaderEncoder.ENCODED_LENGTH)
                .connectionId(connectionId);
        return command;
    }

    /** Registers or removes a journal consumer. */
    public static Command setConsumer(final String consumer, final boolean enabled) {
        return encode(0, command -> command.setConsumer()
                .consumer(consumer)
                .enabled(enabled ? BooleanType.TRUE : BooleanType.FALSE)
                .reason(""));
    }

    /** Acknowledges a consumer's position in the journal. */
    public static Command acknowledge(final String consumer, final long sequence, final long position) {
        return encode(0, command -> command.acknowledgeJournal()
                .consumer(consumer)
                .sequence(sequence)
                .position(position));
    }

    /** Sets the journal's minimum retention time, and the number of nearly full disks that suspends order entry. */
    public static Command setRetention(final long marginNs, final int scarceMembers) {
        return encode(0, command -> command.setRetention()
                .marginNs(marginNs)
                .scarceMembers((short) scarceMembers)
                .reason(""));
    }

    /** Sets the capacity limits. A value of 0 leaves that limit unchanged. */
    public static Command setCapacity(final Capacity limits) {
        return encode(0, command -> limits.encode(command.setCapacity().limits()));
    }

    /** Writes the state's hash into the journal. */
    public static Command recordStateHash() {
        return encode(0, CommandEncoder::recordStateHash);
    }

    private static Command encode(final long account, final Consumer<CommandEncoder> body) {
        final long high = RANDOM.nextLong();
        final long low = RANDOM.nextLong();
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MAX_LENGTH]);
        final CommandEncoder command = new CommandEncoder(buffer, 0)
                .requestId(high, low)
                .account(account)
                .validUntil(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) + VALID_NS);
        body.accept(command);
        return new Command(new UnsafeBuffer(buffer, 0, command.length()), high, low);
    }

    private static void put(final Hash256Encoder encoder, final byte[] bytes) {
        final PrincipalKey key = PrincipalKey.fromBytes(bytes);
        encoder.w0(key.w0()).w1(key.w1()).w2(key.w2()).w3(key.w3());
    }
}
