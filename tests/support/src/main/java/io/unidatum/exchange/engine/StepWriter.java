package io.unidatum.exchange.engine;

import io.unidatum.exchange.engine.RandomStep.Kind;
import io.unidatum.exchange.engine.model.ModelExchange;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.BatchEncoder;
import io.unidatum.exchange.sbe.order.CancelOrderEncoder;
import io.unidatum.exchange.sbe.order.FirmMassCancelEncoder;
import io.unidatum.exchange.sbe.order.KillSwitchEncoder;
import io.unidatum.exchange.sbe.order.MassCancelEncoder;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.ReplaceOrderEncoder;
import io.unidatum.exchange.sbe.order.SetConnectionEncoder;
import io.unidatum.exchange.sbe.order.SetDeadManTimerEncoder;
import io.unidatum.exchange.sbe.order.SetFirmDeadManTimerEncoder;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Converts steps into exchange inputs: commands with their sender's key, timer events and session closures. */
public final class StepWriter {
    /** An input to the exchange: a command if it has a message, otherwise a session closure or a timer event. */
    public record Input(long time, PrincipalKey key, long sessionId, byte[] message, boolean sessionCloses) {
        @Override
        public String toString() {
            final String at = "+" + (time - EngineFixture.START) / 1000 + " us ";
            if (message != null) {
                final String role = key == EngineFixture.GATEWAY ? "" : key == EngineFixture.OPERATOR ? "operator " : "adapter ";
                return at + role + CommandText.of(message);
            }
            return at + (sessionCloses ? "session " + sessionId + " closes" : "timer");
        }
    }

    static final int FIRST_ACCOUNT = 1001;
    private static final int BATCH = 4;

    final UnsafeBuffer buffer = new UnsafeBuffer(new byte[4096]);
    final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    final ModelExchange model;
    private final List<Input> sent = new ArrayList<>();
    private final StepOrders orders = new StepOrders(this);
    private final StepWithdrawals withdrawals = new StepWithdrawals(this);
    private final StepAdministration administration = new StepAdministration(this);
    private final StepRetention retention = new StepRetention(this);
    private final StepFirms firms = new StepFirms(this);
    private final StepGroups groups = new StepGroups(this);
    private long requestId = 1_000;
    private long now;

    StepWriter(final ModelExchange model, final long now) {
        this.model = model;
        this.now = now;
    }

    Input toInput(final RandomStep step) {
        now += pause(step);
        final Input input = input(step);
        sent.add(input);
        return input;
    }

    /** Wraps a raw message with the key that the step would use. */
    Input toInput(final RandomStep step, final byte[] message) {
        now += 1000;
        return new Input(now, administration.keyOf(step), 1, message, false);
    }

    /** Returns the delay before a step: usually a microsecond, sometimes 400 ms, and occasionally much longer. */
    private static long pause(final RandomStep step) {
        if (step.kind() == Kind.TIMER) {
            return (1L + step.a()) * (step.b() % 40 == 39 ? 200 : 1) * EngineFixture.SECOND / 4;
        }
        if (step.kind() == Kind.DAYS) {
            return (step.b() % 3 == 0 ? step.a() % 33 : 1) * 86_400 * EngineFixture.SECOND;
        }
        if (step.d() % 100 == 99) {
            return 7 * EngineFixture.SECOND;
        }
        return step.d() % 9 == 8 ? 400_000_000L : 1000;
    }

    private Input input(final RandomStep step) {
        final long sessionId = 1 + step.c() % 3;
        switch (step.kind()) {
            case TIMER, DAYS -> {
                return new Input(now, null, 0, null, false);
            }
            case SESSION_CLOSED -> {
                return new Input(now, null, sessionId, null, true);
            }
            case REPEAT -> {
                final Input earlier = repeated(step);
                if (earlier != null) {
                    return earlier;
                }
            }
            default -> {}
        }
        final byte[] message = message(step);
        final PrincipalKey key = administration.keyOf(step);
        final boolean isGrouped = hasGroups() && key == EngineFixture.GATEWAY && step.d() % 7 >= 5;
        return new Input(now, key, sessionId, isGrouped ? groups.around(step, message) : message, false);
    }

    /** Repeats an earlier request id, with either the same or different content. */
    private Input repeated(final RandomStep step) {
        final List<Input> commands =
                sent.stream().filter(i -> i.message != null).toList();
        if (commands.isEmpty()) {
            return null;
        }
        final Input earlier = commands.get(commands.size() - 1 - step.a() % Math.min(commands.size(), 20));
        final byte[] message = earlier.message.clone();
        if (step.b() % 4 == 3) {
            message[MessageHeaderEncoder.ENCODED_LENGTH + CommandHeaderEncoder.actorEncodingOffset()]++;
        }
        return new Input(now, earlier.key, earlier.sessionId, message, false);
    }

    byte[] message(final RandomStep step) {
        return switch (step.kind()) {
            case CANCEL -> cancel(step);
            case REPLACE -> replace(step);
            case MASS_CANCEL -> massCancel(step);
            case KILL_SWITCH -> step.b() % 2 == 0 ? killSwitch(step) : massCancel(step);
            case MASS_QUOTE -> massQuote(step);
            case BATCH -> batch(step);
            case CONNECTION -> connection(step);
            case DEAD_MAN -> deadMan(step);
            case STATUS, AUCTION, RULES, LIMITS, SPENDING, ADMIN -> administration.message(step);
            case WITHDRAWAL_RULES, WITHDRAW, END_WITHDRAWAL -> withdrawals.message(step);
            case RETENTION -> retention.message(step);
            case SUB_ACCOUNT, TRANSFER, FEES, PROTECTION -> firms.message(step);

            default -> orders.message(step);
        };
    }

    /** Returns the open order that a step refers to, or null if no order is open. */
    ModelExchange.OpenOrder open(final RandomStep step) {
        final List<ModelExchange.OpenOrder> open = model.openOrders();
        return open.isEmpty() ? null : open.get(step.a() % open.size());
    }

    private byte[] cancel(final RandomStep step) {
        final ModelExchange.OpenOrder order = open(step);
        final CancelOrderEncoder e = new CancelOrderEncoder().wrapAndApplyHeader(buffer, 0, messageHeader);
        if (order == null || step.c() % 6 == 5) {
            header(e.header(), step, account(step));
            e.orderId(step.a() % 9).clientOrderId(clientOrderId(step));
        } else if (step.c() % 6 == 4 && !order.clientOrderId().isEmpty()) {
            header(e.header(), step, order.account());
            e.orderId(0).clientOrderId(order.clientOrderId());
        } else {
            header(e.header(), step, order.account());
            e.orderId(order.id()).clientOrderId("");
        }
        return message(e);
    }

    /** Encodes the replacement of an open order. The new order often needs the funds that the old one releases. */
    private byte[] replace(final RandomStep step) {
        final Kind[] kinds = {
            Kind.LIMIT, Kind.LIMIT, Kind.POST_ONLY, Kind.MARKET, Kind.MARKET_QUOTE, Kind.STOP, Kind.TRAILING_STOP
        };
        final ModelExchange.OpenOrder old = step.c() % 20 == 19 ? null : open(step);
        final int instrument = old == null || step.c() % 20 == 18 ? step.instrument() : (int) old.instrument();
        final byte[] order = orders.message(new RandomStep(
                kinds[step.d() % kinds.length],
                step.account(),
                instrument,
                step.buy(),
                step.a(),
                step.b(),
                step.c(),
                step.d()));
        if (old != null && step.c() % 3 == 0) {
            final long lot = StepOrders.lotOf(instrument);
            // Choose a quantity within one lot of the maximum that the account can sell once the old order is
            // cancelled.
            final long lots = (model.availableBase(old.account(), instrument) + old.leaves()) / lot + step.b() % 2;
            new NewOrderEncoder()
                    .wrap(new UnsafeBuffer(order), MessageHeaderEncoder.ENCODED_LENGTH)
                    .quantity(lots * lot)
                    .clientOrderId(old.clientOrderId());
        }
        final ReplaceOrderEncoder e = new ReplaceOrderEncoder().wrapAndApplyHeader(buffer, 0, messageHeader);
        header(e.header(), step, old == null ? account(step) : old.account());
        final String name = old == null ? clientOrderId(step) : old.clientOrderId();
        e.orderId(old == null || !name.isEmpty() && step.b() % 3 == 0 ? 0 : old.id())
                .clientOrderId(name)
                .requiredStatus(
                        step.b() % 11 > 1
                                ? OrderStatus.NULL_VAL
                                : step.b() % 11 == 0 ? OrderStatus.NEW : OrderStatus.PARTIALLY_FILLED);
        TraderCommands.addOrder(e, order);
        return copy(e.limit());
    }

    private byte[] massCancel(final RandomStep step) {
        final MassCancelEncoder e = new MassCancelEncoder().wrapAndApplyHeader(buffer, 0, messageHeader);
        header(e.header(), step, step.c() % 4 == 3 ? 0 : account(step));
        e.instrumentId(step.a() % 3 == 0 ? 0 : step.instrument());
        e.side(step.b() % 3 == 0 ? Side.NULL_VAL : side(step));
        if (step.d() % 3 == 1) {
            messageHeader.templateId(FirmMassCancelEncoder.TEMPLATE_ID);
        }
        return message(e);
    }

    private byte[] killSwitch(final RandomStep step) {
        final KillSwitchEncoder e = new KillSwitchEncoder().wrapAndApplyHeader(buffer, 0, messageHeader);
        header(e.header(), step, step.c() % 16 == 15 ? 2 : account(step));
        e.reason("stop");
        return message(e);
    }

    private byte[] massQuote(final RandomStep step) {
        final int count = step.c() % 7;
        final MassQuoteEncoder e = new MassQuoteEncoder().wrapAndApplyHeader(buffer, 0, messageHeader);
        header(e.header(), step, account(step));
        e.instrumentId(step.instrument())
                .selfTradePrevention(StepOrders.prevention(step))
                .flags()
                .clear()
                .postOnly(step.b() % 3 == 2)
                .reportLevels(hasGroups() && step.a() % 2 == 1)
                .skipCrossing(step.d() % 5 == 4 && (hasGroups() || step.a() % 20 == 19));
        final MassQuoteEncoder.QuotesEncoder quotes = e.quotesCount(count);
        for (int i = 0; i < count; i++) {
            final boolean buy = i % 2 == 0;
            final int offset = (step.a() + i * 3) % 8 + 1 + (step.d() % 25 == 24 ? -12 : 0);
            quotes.next()
                    .price(StepOrders.priceOf(step.instrument(), buy ? 8 - offset : 8 + offset))
                    .quantity(StepOrders.lotOf(step.instrument()) * (1 + (step.b() + 31L * i) % 60))
                    .side(buy ? Side.BUY : Side.SELL);
        }
        return copy(MessageHeaderEncoder.ENCODED_LENGTH + e.encodedLength());
    }

    private byte[] batch(final RandomStep step) {
        final Kind[] kinds = {Kind.LIMIT, Kind.CANCEL, Kind.AMEND, Kind.IOC, Kind.OCO, Kind.POST_ONLY, Kind.MASS_CANCEL
        };
        final int count = 1 + step.c() % BATCH;
        final ByteArrayOutputStream inner = new ByteArrayOutputStream();
        for (int i = 0; i < count; i++) {
            // The last kind is not allowed in a batch, so choose it rarely.
            final int kind = (step.a() + 2 * i) % 61;
            final boolean isQuote = kind % 7 == 3 && (hasGroups() || kind == 59);
            inner.writeBytes(message(step.with(isQuote ? Kind.MASS_QUOTE : kinds[kind == 60 ? 6 : kind % 6], i + 1)));
        }
        final BatchEncoder e = new BatchEncoder().wrapAndApplyHeader(buffer, 0, messageHeader);
        header(e.header(), step, account(step));
        e.count(step.d() % 40 == 39 ? count + 1 : count);
        final ByteArrayOutputStream whole = new ByteArrayOutputStream();
        whole.writeBytes(message(e));
        whole.writeBytes(inner.toByteArray());
        return whole.toByteArray();
    }

    private byte[] connection(final RandomStep step) {
        final SetConnectionEncoder e = new SetConnectionEncoder().wrapAndApplyHeader(buffer, 0, messageHeader);
        header(e.header(), step, account(step));
        e.header().connectionId(step.c() % 30 == 29 ? step.b() : 1 + step.a() % 3);
        e.sessionId(7 + step.b() % 2).gracePeriodNs((step.c() % 4) * EngineFixture.SECOND);
        e.state(StepOrders.connectionState(step));
        return message(e);
    }

    private byte[] deadMan(final RandomStep step) {
        final SetDeadManTimerEncoder e = new SetDeadManTimerEncoder().wrapAndApplyHeader(buffer, 0, messageHeader);
        header(e.header(), step, account(step));
        e.timeoutNs((step.a() % 6) * EngineFixture.SECOND + (step.b() % 30 == 29 ? -1 : 0));
        if (step.d() % 3 == 1) {
            messageHeader.templateId(SetFirmDeadManTimerEncoder.TEMPLATE_ID);
        }
        return message(e);
    }

    /** Returns the step's account. The first sub-account, once it exists, replaces the fifth account. */
    long account(final RandomStep step) {
        return step.account() == 4 && model.hasAccount(ReservedAccounts.FIRST_SUB_ACCOUNT)
                ? ReservedAccounts.FIRST_SUB_ACCOUNT
                : FIRST_ACCOUNT + step.account();
    }

    static Side side(final RandomStep step) {
        return step.buy() ? Side.BUY : Side.SELL;
    }

    static String clientOrderId(final RandomStep step) {
        return step.c() % 3 == 2 ? "c" + step.c() % 12 : "";
    }

    void header(final CommandHeaderEncoder e, final RandomStep step, final long account) {
        e.requestIdHigh(0x77)
                .requestIdLow(++requestId)
                .account(account)
                // Each account has an API key whose id equals the account id.
                .actor(step.b() % 5 < 2 ? account : step.b() % 5 == 2 ? FIRST_ACCOUNT : step.b() % 5 - 3)
                .connectionId(connectionId(step, account))
                .validUntil(validUntil(step));
    }

    /** Chooses a connection. Once orders for a closed one are rejected, it seldom chooses such a one. */
    private long connectionId(final RandomStep step, final long account) {
        final long id = step.d() % 2 == 1 ? 1 + step.d() % 3 : 0;
        return !hasGroups() || model.hasConnection(account, id) || step.a() % 30 == 29 ? id : 0;
    }

    private boolean hasGroups() {
        return model.encodingVersion() >= EncodingVersions.GROUPS;
    }

    private long validUntil(final RandomStep step) {
        if (step.kind() == Kind.ODD && step.d() % 20 == 19) {
            return now + (step.d() % 3 - 1) * 40 * EngineFixture.SECOND;
        }
        return now + (1 + step.b() % 5) * EngineFixture.SECOND;
    }

    /** Sets the time, for callers that have their own clock. */
    void now(final long time) {
        now = time;
    }

    long now() {
        return now;
    }

    byte[] message(final MessageEncoderFlyweight encoder) {
        return copy(MessageHeaderEncoder.ENCODED_LENGTH + encoder.sbeBlockLength());
    }

    private byte[] copy(final int length) {
        final byte[] message = new byte[length];
        buffer.getBytes(0, message);
        return message;
    }
}
