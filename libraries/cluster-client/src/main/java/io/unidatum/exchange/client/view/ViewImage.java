package io.unidatum.exchange.client.view;

import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.protocol.OrderSpecCodec;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.snapshot.AccountStateDecoder;
import io.unidatum.exchange.sbe.snapshot.ApiKeyStateDecoder;
import io.unidatum.exchange.sbe.snapshot.AssetStateDecoder;
import io.unidatum.exchange.sbe.snapshot.BalanceStateDecoder;
import io.unidatum.exchange.sbe.snapshot.ChargedOrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.FeeTierStateDecoder;
import io.unidatum.exchange.sbe.snapshot.InstrumentStateDecoder;
import io.unidatum.exchange.sbe.snapshot.ListedOrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.OpenConnectionStateDecoder;
import io.unidatum.exchange.sbe.snapshot.OpenWithdrawalStateDecoder;
import io.unidatum.exchange.sbe.snapshot.OrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.PositionStateDecoder;
import io.unidatum.exchange.sbe.snapshot.PrincipalStateDecoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderDecoder;
import io.unidatum.exchange.sbe.snapshot.SpendingLimitStateDecoder;
import io.unidatum.exchange.sbe.snapshot.WithdrawalRulesStateDecoder;
import org.agrona.DirectBuffer;

/** Loads the view from a state image of any version. Fields missing from older versions are treated as unset. */
final class ViewImage {
    private static final long NO_UINT64 = OrderStateDecoder.linkedOrderIdNullValue();

    private final ViewState state;
    private final FirmImage firms;
    private final ChargedOrderStateDecoder charged = new ChargedOrderStateDecoder();
    private final SnapshotHeaderDecoder header = new SnapshotHeaderDecoder();
    private int snapshotVersion;
    private long lastOrderId;
    private final FeeTierStateDecoder feeTier = new FeeTierStateDecoder();
    private final AssetStateDecoder asset = new AssetStateDecoder();
    private final InstrumentStateDecoder instrument = new InstrumentStateDecoder();
    private final PrincipalStateDecoder principal = new PrincipalStateDecoder();
    private final AccountStateDecoder account = new AccountStateDecoder();
    private final ApiKeyStateDecoder apiKey = new ApiKeyStateDecoder();
    private final SpendingLimitStateDecoder limit = new SpendingLimitStateDecoder();
    private final ListedOrderStateDecoder listed = new ListedOrderStateDecoder();
    private final BalanceStateDecoder balance = new BalanceStateDecoder();
    private final OrderStateDecoder order = new OrderStateDecoder();
    private final PositionStateDecoder position = new PositionStateDecoder();
    private final OpenConnectionStateDecoder connection = new OpenConnectionStateDecoder();
    private final WithdrawalRulesStateDecoder rules = new WithdrawalRulesStateDecoder();
    private final OpenWithdrawalStateDecoder withdrawal = new OpenWithdrawalStateDecoder();

    ViewImage(final ViewState state) {
        this.state = state;
        this.firms = new FirmImage(state);
    }

    void onMessage(
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int schemaVersion) {
        if (templateId == SnapshotHeaderDecoder.TEMPLATE_ID) {
            header.wrap(buffer, offset, blockLength, schemaVersion);
            onHeader();
            return;
        }
        // Version 1 snapshots do not populate the fields added in schema version 1, so decode them as version 0.
        final int version = snapshotVersion < 2 ? 0 : schemaVersion;
        switch (templateId) {
            case FeeTierStateDecoder.TEMPLATE_ID -> {
                feeTier.wrap(buffer, offset, blockLength, version);
                state.put(new FeeTierView(feeTier.feeTier(), feeTier.makerRate(), feeTier.takerRate()));
            }
            case AssetStateDecoder.TEMPLATE_ID -> {
                asset.wrap(buffer, offset, blockLength, version);
                onAsset();
            }
            case InstrumentStateDecoder.TEMPLATE_ID -> {
                instrument.wrap(buffer, offset, blockLength, version);
                onInstrument();
            }
            case PrincipalStateDecoder.TEMPLATE_ID -> {
                principal.wrap(buffer, offset, blockLength, version);
                final String key = Hashes.hex(principal.publicKey());
                state.principals.put(
                        key, new PrincipalView(key, principal.role(), principal.enabled() == BooleanType.TRUE));
            }
            case AccountStateDecoder.TEMPLATE_ID -> {
                account.wrap(buffer, offset, blockLength, version);
                onAccount();
            }
            case ApiKeyStateDecoder.TEMPLATE_ID -> {
                apiKey.wrap(buffer, offset, blockLength, version);
                onApiKey();
            }
            case BalanceStateDecoder.TEMPLATE_ID -> {
                balance.wrap(buffer, offset, blockLength, version);
                state.put(new BalanceView(
                        balance.account(), balance.assetId(), balance.available(), balance.held(), state.sequence));
            }
            case OrderStateDecoder.TEMPLATE_ID -> {
                order.wrap(buffer, offset, blockLength, version);
                onOrder();
            }
            case PositionStateDecoder.TEMPLATE_ID -> {
                position.wrap(buffer, offset, blockLength, version);
                onPosition();
            }
            case OpenConnectionStateDecoder.TEMPLATE_ID -> {
                connection.wrap(buffer, offset, blockLength, version);
                onConnection();
            }
            case WithdrawalRulesStateDecoder.TEMPLATE_ID -> {
                rules.wrap(buffer, offset, blockLength, version);
                state.withdrawalRules.put(
                        rules.assetId(),
                        new WithdrawalRulesView(
                                rules.assetId(),
                                rules.fee(),
                                rules.minimum(),
                                rules.dailyLimit(),
                                rules.enabled() == BooleanType.TRUE));
            }
            case OpenWithdrawalStateDecoder.TEMPLATE_ID -> {
                withdrawal.wrap(buffer, offset, blockLength, version);
                onWithdrawal();
            }
            case SpendingLimitStateDecoder.TEMPLATE_ID ->
                onSpendingLimit(limit.wrap(buffer, offset, blockLength, version));
            case ListedOrderStateDecoder.TEMPLATE_ID -> onListed(listed.wrap(buffer, offset, blockLength, version));
            case ChargedOrderStateDecoder.TEMPLATE_ID -> {
                charged.wrap(buffer, offset, blockLength, version);
                state.orders.get(charged.orderId()).chargedKey(charged.apiKeyId());
            }
            default -> firms.onMessage(templateId, buffer, offset, blockLength, version);
        }
    }

    private void onHeader() {
        snapshotVersion = header.snapshotVersion();
        lastOrderId = header.nextOrderId() - 1;
        state.clear();
        state.encodingVersion = header.encodingVersion();
        state.sequence = header.lastSequence();
        state.imageSequence = state.sequence;
        state.time = header.time();
    }

    private void onAsset() {
        state.put(
                asset.scale() == AssetStateDecoder.scaleNullValue()
                        ? new AssetView(asset.assetId(), asset.name())
                        : new AssetView(
                                asset.assetId(), asset.name(), asset.displayName(), asset.decimals(), asset.scale()));
    }

    private void onInstrument() {
        final InstrumentView view = new InstrumentView(
                (int) instrument.instrumentId(),
                instrument.symbol(),
                instrument.baseAsset(),
                instrument.quoteAsset(),
                instrument.tickSize(),
                instrument.lotSize(),
                instrument.maxOrderQuantity(),
                instrument.protectionBand());
        view.status(instrument.status(), zeroIfNull(instrument.statusUntil()));
        view.rules(
                instrument.maxOrderQuantity(),
                instrument.protectionBand(),
                zeroIfNull(instrument.collar()),
                zeroIfNull(instrument.haltDurationNs()),
                zeroIfNull(instrument.auctionDurationNs()));
        if (instrument.listing() != ListingState.NULL_VAL) {
            final long opensAt = instrument.listing() == ListingState.ANNOUNCED ? view.statusUntil() : 0;
            view.listing(instrument.listing(), opensAt, instrument.openingAuctionNs());
            view.terms(instrument.tickSize(), instrument.lotSize(), instrument.minNotional());
        }
        view.lastPrice(instrument.lastPrice());
        state.put(view);
    }

    private void onAccount() {
        final AccountView view = state.accountOf(account.account());
        view.fundsSequence(state.sequence);
        if (lastOrderId != 0) {
            view.forgotten(lastOrderId, state.sequence, state.time);
        }
        view.terms(account.status(), account.feeTier(), account.maxOpenOrders(), account.maxOrdersPerSecond());
        view.limits(
                0,
                new LimitsView(
                        zeroIfNull(account.maxOrderQuantity()),
                        zeroIfNull(account.maxOrderNotional()),
                        zeroIfNull(account.maxPosition())));
        view.deadManTimer(zeroIfNull(account.deadManTimeout()), zeroIfNull(account.deadManDeadline()));
        if (zeroIfNull(account.masterAccount()) != 0) {
            view.subAccountOf(state.accountOf(account.masterAccount()), account.name());
        }
    }

    private void onApiKey() {
        state.apiKeys.put(
                apiKey.apiKeyId(),
                new ApiKeyView(
                        apiKey.apiKeyId(),
                        apiKey.account(),
                        (int) apiKey.generation(),
                        apiKey.permissions().read(),
                        apiKey.permissions().trade(),
                        apiKey.permissions().withdraw(),
                        apiKey.enabled() == BooleanType.TRUE,
                        zeroIfNull(apiKey.expireTime()),
                        apiKey.networks()));
    }

    private void onSpendingLimit(final SpendingLimitStateDecoder now) {
        state.put(
                now.apiKeyId(),
                new SpendingView(
                        now.assetId(), now.amount(), now.period(), now.spent(), now.reserved(), now.resetTime()));
    }

    private void onOrder() {
        final OrderView view = new OrderView(
                order.orderId(),
                order.account(),
                (int) order.instrumentId(),
                order.side(),
                order.orderType(),
                order.timeInForce(),
                order.clientOrderId(),
                order.acceptedTime(),
                0);
        view.terms(order.price(), order.quantity(), order.leaves());
        view.filledBefore(
                order.quantity() - order.leaves(), order.makerNotional() + order.takerNotional(), order.fee());
        view.flags(order.selfTradePrevention(), order.flags());
        view.specialTerms(OrderSpecCodec.decodeSpecialTerms(order));
        if (order.place() == OrderPlace.BOOK
                || order.flags().interrupted()
                || order.flags().standby()) {
            view.triggeredBefore();
        }
        view.touched(state.time, state.sequence);
        state.open(view);
        if (order.orderType() == OrderType.TRAILING_STOP && order.place() == OrderPlace.WAITING) {
            final InstrumentView market = state.instruments.get(view.instrumentId());
            if (market != null) {
                state.trailing.add(market, view, order.trailingPeak());
            }
        }
    }

    private void onListed(final ListedOrderStateDecoder part) {
        final OrderView view = state.orders.get(part.orderId());
        final OrderListing list =
                new OrderListing(part.listId(), part.listType(), part.listSize(), part.clientListId());
        view.specialTerms(view.specialTerms().toBuilder().list(list).build());
    }

    private void onPosition() {
        final AccountView view = state.accountOf(position.account());
        final int instrumentId = (int) position.instrumentId();
        state.changePosition(
                view, instrumentId, held -> held.set(position.quantity(), position.cost(), position.realised()));
        if (position.hasLimits() == BooleanType.TRUE) {
            view.limits(
                    instrumentId,
                    new LimitsView(position.maxOrderQuantity(), position.maxOrderNotional(), position.maxPosition()));
        }
    }

    private void onConnection() {
        final AccountView owner = state.accountOf(connection.account());
        owner.connection(new ConnectionView(
                connection.account(),
                connection.connectionId(),
                connection.sessionId(),
                connection.gracePeriodNs(),
                connection.deadline(),
                connection.deadline() == 0 ? ConnectionState.OPEN : ConnectionState.LOST,
                state.sequence));
    }

    private void onWithdrawal() {
        state.put(new WithdrawalView(
                withdrawal.withdrawalId(),
                withdrawal.account(),
                withdrawal.assetId(),
                withdrawal.amount(),
                withdrawal.fee(),
                withdrawal.address(),
                WithdrawalState.HELD,
                "",
                "",
                withdrawal.time(),
                0,
                state.sequence,
                withdrawal.beneficiary(),
                ""));
    }

    /** Returns 0 for a field that reads as null because messages of version 0 do not have it. */
    private static long zeroIfNull(final long value) {
        return value == Long.MIN_VALUE || value == NO_UINT64 ? 0 : value;
    }

    private static int zeroIfNull(final int value) {
        return value == Integer.MIN_VALUE ? 0 : value;
    }
}
