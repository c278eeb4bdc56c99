package io.unidatum.exchange.benchmarks.view;

import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.event.OrderCancelledEncoder;
import io.unidatum.exchange.sbe.snapshot.AccountStateEncoder;
import io.unidatum.exchange.sbe.snapshot.ApiKeyStateEncoder;
import io.unidatum.exchange.sbe.snapshot.BalanceStateEncoder;
import io.unidatum.exchange.sbe.snapshot.InstrumentStateEncoder;
import io.unidatum.exchange.sbe.snapshot.OrderStateEncoder;
import io.unidatum.exchange.sbe.snapshot.PositionStateEncoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderEncoder;
import java.util.UUID;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Feeds a view with the messages of a state image and with events, without the memory that an engine would need. */
final class GeneratedState {
    private static final int BALANCES = 3;
    private static final int MARKETS = 500;
    private static final long FIRST_ACCOUNT = 1_001;
    private static final int EVENTS_PER_FRAME = 60;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1_024]);
    private final ExchangeView view;
    private final int accounts;
    private final int levels;

    /**
     * Starts loading a state image. Its orders will be spread evenly over the accounts and over {@code levels} price
     * levels per market.
     */
    GeneratedState(final ExchangeView view, final int accounts, final int levels) {
        this.view = view;
        this.accounts = accounts;
        this.levels = levels;
        load(new SnapshotHeaderEncoder()
                .wrap(buffer, 0)
                .snapshotVersion(2)
                .initialised(BooleanType.TRUE)
                .nextOrderId(1));
        for (int market = 1; market <= MARKETS; market++) {
            load(new InstrumentStateEncoder()
                    .wrap(buffer, 0)
                    .instrumentId(market)
                    .symbol("M" + market)
                    .baseAsset(1)
                    .quoteAsset(2)
                    .status(InstrumentStatus.OPEN));
        }
    }

    void addAccount(final int index) {
        load(new AccountStateEncoder().wrap(buffer, 0).account(account(index)).status(AccountStatus.ACTIVE));
        for (int asset = 1; asset <= BALANCES; asset++) {
            load(new BalanceStateEncoder()
                    .wrap(buffer, 0)
                    .account(account(index))
                    .assetId(asset)
                    .available(1));
        }
    }

    ApiKeyView addKey(final int index) {
        load(new ApiKeyStateEncoder().wrap(buffer, 0).apiKeyId(index + 1).account(account(index)));
        return view.apiKey(index + 1);
    }

    void addPosition(final int index) {
        load(new PositionStateEncoder()
                .wrap(buffer, 0)
                .account(account(index))
                .instrumentId(market(index))
                .quantity(1));
    }

    /** Adds a resting order whose client order id is a UUID. */
    void addOrder(final int index) {
        load(new OrderStateEncoder()
                .wrap(buffer, 0)
                .orderId(index + 1)
                .account(account(index))
                .instrumentId(market(index))
                .side(Side.BUY)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST)
                .price(1_000 + index / MARKETS % levels)
                .quantity(1)
                .leaves(1)
                .visible(1)
                .clientOrderId(new UUID(0, index).toString())
                .place(OrderPlace.BOOK));
    }

    /** Applies the events of one mass cancel that removes the given number of orders, starting with the oldest. */
    void cancel(final int orders) {
        final OrderCancelledEncoder event = new OrderCancelledEncoder().wrap(buffer, 0);
        event.side(Side.BUY)
                .status(OrderStatus.CANCELLED)
                .reason(CancelReason.MASS_CANCEL)
                .displayedQuantity(1)
                .stopPrice(OrderCancelledEncoder.stopPriceNullValue())
                .available(1);
        for (int index = 0; index < orders; index++) {
            final long sequence = index + 1;
            event.orderId(index + 1)
                    .account(account(index))
                    .instrumentId(market(index))
                    .instrumentSequence(index / MARKETS + 1);
            view.onEvent(
                    sequence, 1, event.sbeTemplateId(), buffer, 0, event.sbeBlockLength(), event.sbeSchemaVersion());
            if (sequence == orders) {
                view.onCommandEnd(sequence);
            }
            if (sequence % EVENTS_PER_FRAME == 0 || sequence == orders) {
                view.onFrameEnd(sequence, 0, 0);
            }
        }
    }

    private long account(final int index) {
        return FIRST_ACCOUNT + index % accounts;
    }

    private static int market(final int index) {
        return 1 + index % MARKETS;
    }

    private void load(final MessageEncoderFlyweight message) {
        view.onSnapshotMessage(
                message.sbeTemplateId(), buffer, 0, message.sbeBlockLength(), message.sbeSchemaVersion());
        buffer.setMemory(0, message.sbeBlockLength(), (byte) 0);
    }
}
