package io.unidatum.exchange.history;

import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.WatchedConnection;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.CancelOrderEncoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;

/** Generates limit orders and cancels that suit the short cut, or that miss one of its conditions. */
final class NearlyPlainCommands {
    private final ExchangeState state;
    private final Random random;
    private long requestId;

    NearlyPlainCommands(final ExchangeState state, final Random random) {
        this.state = state;
        this.random = random;
    }

    /** Returns a command, which is sometimes a damaged copy of the given one. */
    byte[] next(final byte[] model, final long nowNs) {
        final CommandEncoder command = new CommandEncoder().requestId(9, ++requestId);
        command.validUntil(isRare() ? nowNs + random.nextInt(3) - 1 : nowNs + (isRare() ? 3_600 : 5) * SECOND);
        if (random.nextInt(5) < 2) {
            cancel(command);
        } else {
            order(command);
        }
        final byte[] own = new byte[command.length()];
        command.buffer().getBytes(0, own);
        if (random.nextInt(6) != 0) {
            return own;
        }
        final byte[] damaged = isRare() ? model.clone() : own;
        damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        return damaged;
    }

    /** Returns the id of any account, but seldom that of a reserved one. */
    long account() {
        final int[] all = state.accounts.sorted();
        while (true) {
            final long id = state.accounts.id(all[random.nextInt(all.length)]);
            if (id >= ReservedAccounts.FIRST_CUSTOMER || isRare()) {
                return id;
            }
        }
    }

    static CommandHeaderDecoder header(final byte[] command) {
        return new CommandHeaderDecoder().wrap(new UnsafeBuffer(command), MessageHeaderEncoder.ENCODED_LENGTH);
    }

    static CommandHeaderEncoder headerEncoder(final byte[] command) {
        return new CommandHeaderEncoder().wrap(new UnsafeBuffer(command), MessageHeaderEncoder.ENCODED_LENGTH);
    }

    private void order(final CommandEncoder command) {
        final long account = account();
        final Instrument instrument = state.instruments.get(1 + random.nextInt(RandomHistory.INSTRUMENTS));
        final boolean isBuy = random.nextBoolean();
        final PriceLevel best = instrument.book.best(isBuy ? BookSide.SELL : BookSide.BUY);
        final long touch = best == null ? Math.max(1_000, instrument.ticks(instrument.lastPrice())) : best.price();
        final long ticks = touch + (isBuy ? -1 : 1) * (random.nextInt(12) - 3);
        final long minLots = 1 + instrument.minNotional() / Math.max(1, instrument.notional(Math.max(1, ticks), 1));
        final long lots = isRare()
                ? Math.max(1, minLots - 2)
                : isRare() ? 1L << random.nextInt(Long.SIZE) : minLots + random.nextInt(300);
        final WatchedConnection connection = state.details.firstConnection(state.accounts.find(account));
        command.account(account).actor(account);
        if (isRare() || connection != null && random.nextBoolean()) {
            command.connectionId(connection == null ? 77 : connection.id);
        }
        final NewOrderEncoder order = command.newOrder()
                .instrumentId(instrument.id)
                .side(isBuy ? Side.BUY : Side.SELL)
                .orderType(OrderType.LIMIT)
                .timeInForce(random.nextInt(5) == 0 ? TimeInForce.IOC : TimeInForce.GTC)
                .price(instrument.price(ticks))
                .quantity(instrument.quantity(lots));
        order.flags().postOnly(random.nextInt(4) == 0).reduceOnly(isRare());
        if (random.nextBoolean()) {
            order.clientOrderId("plain-" + random.nextInt(30));
        }
    }

    private void cancel(final CommandEncoder command) {
        final List<Integer> open = new ArrayList<>();
        state.openOrders.forEach(open::add);
        if (open.isEmpty()) {
            command.account(account()).cancelOrder().orderId(state.nextOrderId());
            return;
        }
        final int order = open.get(random.nextInt(open.size()));
        final long account = isRare() ? account() : state.accounts.id(state.orders.account(order));
        final CancelOrderEncoder cancel =
                command.account(account).actor(account).cancelOrder();
        if (random.nextBoolean()) {
            cancel.orderId(state.orders.id(order));
        } else {
            state.orders
                    .clientOrderId(order, new ClientOrderId())
                    .write(cancel.buffer(), cancel.offset() + CancelOrderEncoder.clientOrderIdEncodingOffset());
        }
    }

    private boolean isRare() {
        return random.nextInt(25) == 0;
    }
}
