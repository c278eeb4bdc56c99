package io.unidatum.exchange.ledger.events;

import io.unidatum.exchange.ledger.rows.JournalBatch;
import io.unidatum.exchange.ledger.rows.LedgerFault;
import io.unidatum.exchange.ledger.rows.StartPoint;
import io.unidatum.exchange.protocol.EventListener;
import io.unidatum.exchange.protocol.EventReader;
import io.unidatum.exchange.sbe.event.AccountChangedDecoder;
import io.unidatum.exchange.sbe.event.AccountLimitsChangedDecoder;
import io.unidatum.exchange.sbe.event.ApiKeyChangedDecoder;
import io.unidatum.exchange.sbe.event.AssetChangedDecoder;
import io.unidatum.exchange.sbe.event.AssetCreatedDecoder;
import io.unidatum.exchange.sbe.event.AuctionUncrossedDecoder;
import io.unidatum.exchange.sbe.event.BalanceChangedDecoder;
import io.unidatum.exchange.sbe.event.CapacityChangedDecoder;
import io.unidatum.exchange.sbe.event.ConnectionChangedDecoder;
import io.unidatum.exchange.sbe.event.ConsumerChangedDecoder;
import io.unidatum.exchange.sbe.event.DeadManTimerSetDecoder;
import io.unidatum.exchange.sbe.event.EncodingVersionChangedDecoder;
import io.unidatum.exchange.sbe.event.FeeTierChangedDecoder;
import io.unidatum.exchange.sbe.event.FeeTierEarnedDecoder;
import io.unidatum.exchange.sbe.event.GenesisAppliedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentCreatedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentRulesChangedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentStatusChangedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentTermsChangedDecoder;
import io.unidatum.exchange.sbe.event.JournalAcknowledgedDecoder;
import io.unidatum.exchange.sbe.event.JournalSpaceChangedDecoder;
import io.unidatum.exchange.sbe.event.ListingChangedDecoder;
import io.unidatum.exchange.sbe.event.MakerProtectionChangedDecoder;
import io.unidatum.exchange.sbe.event.MarketFeesChangedDecoder;
import io.unidatum.exchange.sbe.event.OrderAcceptedDecoder;
import io.unidatum.exchange.sbe.event.OrderAmendedDecoder;
import io.unidatum.exchange.sbe.event.OrderCancelledDecoder;
import io.unidatum.exchange.sbe.event.OrderReducedDecoder;
import io.unidatum.exchange.sbe.event.OrderRefilledDecoder;
import io.unidatum.exchange.sbe.event.OrderRestedDecoder;
import io.unidatum.exchange.sbe.event.OrderTermsDecoder;
import io.unidatum.exchange.sbe.event.OrderTriggeredDecoder;
import io.unidatum.exchange.sbe.event.PrincipalChangedDecoder;
import io.unidatum.exchange.sbe.event.RetentionChangedDecoder;
import io.unidatum.exchange.sbe.event.SpendingChangedDecoder;
import io.unidatum.exchange.sbe.event.SpendingLimitChangedDecoder;
import io.unidatum.exchange.sbe.event.StateHashRecordedDecoder;
import io.unidatum.exchange.sbe.event.SubAccountChangedDecoder;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import io.unidatum.exchange.sbe.event.VolumeTierChangedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalCancelRequestedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalEndedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalRequestedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalRulesChangedDecoder;
import org.agrona.DirectBuffer;

/**
 * Translates events into rows by dispatching to the translator for each subject. The output depends only on the events
 * and the initial state. Not thread safe.
 */
public final class EventTranslator implements EventListener {
    private final EventReader reader = new EventReader();
    private final OrderTranslator orders;
    private final TradeTranslator trades;
    private final AdminTranslator admin;
    private final RiskTranslator risk;
    private final DecMovements dec;

    private JournalBatch batch;
    private long sequence;
    private long time;

    /** Creates a translator from the state before the first event. */
    public EventTranslator(final StartPoint.Known known, final DecListener decListener) {
        final InstrumentAssets instruments = new InstrumentAssets(known.assetsByInstrument());
        orders = new OrderTranslator(instruments);
        trades = new TradeTranslator(instruments, known.countsPositions());
        admin = new AdminTranslator(instruments);
        risk = new RiskTranslator(known.deadManTimeouts());
        dec = new DecMovements(instruments, known.decAsset(), decListener);
    }

    /**
     * Adds an event's rows to a batch.
     *
     * @param time of the event, ns.
     * @throws LedgerFault if the event is unknown, since skipping it could lose a balance change.
     */
    public void onEvent(
            final JournalBatch batch,
            final long sequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        this.batch = batch;
        this.sequence = sequence;
        this.time = time;
        if (!reader.read(templateId, buffer, offset, blockLength, version, this)) {
            throw new LedgerFault("Event " + sequence + " of the journal is of a kind (" + templateId
                    + ") that this ledger adapter does not know. Nothing of it was written: start a newer version "
                    + "of the adapter, which continues from there.");
        }
        batch.isUrgent |= !isTrading(templateId);
    }

    /** Whether an event is routine trading, as opposed to a deposit, withdrawal, transfer or administrative change. */
    private static boolean isTrading(final int templateId) {
        return switch (templateId) {
            case TradeDecoder.TEMPLATE_ID,
                    OrderAcceptedDecoder.TEMPLATE_ID,
                    OrderTermsDecoder.TEMPLATE_ID,
                    OrderRestedDecoder.TEMPLATE_ID,
                    OrderRefilledDecoder.TEMPLATE_ID,
                    OrderTriggeredDecoder.TEMPLATE_ID,
                    OrderAmendedDecoder.TEMPLATE_ID,
                    OrderReducedDecoder.TEMPLATE_ID,
                    OrderCancelledDecoder.TEMPLATE_ID,
                    SpendingChangedDecoder.TEMPLATE_ID,
                    DeadManTimerSetDecoder.TEMPLATE_ID,
                    ConnectionChangedDecoder.TEMPLATE_ID,
                    MakerProtectionChangedDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    @Override
    public void onAccountChanged(final AccountChangedDecoder event) {
        AdminTranslator.onAccount(batch, sequence, time, event);
    }

    @Override
    public void onAccountLimitsChanged(final AccountLimitsChangedDecoder event) {
        RiskTranslator.onLimits(batch, sequence, time, event);
    }

    @Override
    public void onApiKeyChanged(final ApiKeyChangedDecoder event) {
        AdminTranslator.onApiKey(batch, sequence, time, event);
    }

    @Override
    public void onAssetChanged(final AssetChangedDecoder event) {
        ListingTranslator.onAsset(batch, sequence, time, event);
    }

    @Override
    public void onAssetCreated(final AssetCreatedDecoder event) {
        AdminTranslator.onAsset(batch, sequence, time, event);
        dec.onAsset(event);
    }

    @Override
    public void onAuctionUncrossed(final AuctionUncrossedDecoder event) {
        RiskTranslator.onUncrossed(batch, sequence, time, event);
    }

    @Override
    public void onBalanceChanged(final BalanceChangedDecoder event) {
        BalanceTranslator.onBalance(batch, sequence, time, event);
        dec.onBalance(sequence, event);
    }

    @Override
    public void onCapacityChanged(final CapacityChangedDecoder event) {
        AdminTranslator.onCapacity(batch, sequence, time, event);
    }

    @Override
    public void onConnectionChanged(final ConnectionChangedDecoder event) {
        RiskTranslator.onConnection(batch, sequence, time, event);
    }

    @Override
    public void onConsumerChanged(final ConsumerChangedDecoder event) {
        RetentionTranslator.onConsumer(batch, sequence, time, event);
    }

    @Override
    public void onDeadManTimerSet(final DeadManTimerSetDecoder event) {
        risk.onDeadMan(batch, sequence, time, event);
    }

    @Override
    public void onEncodingVersionChanged(final EncodingVersionChangedDecoder event) {
        trades.onEncodingVersion(event);
        AdminTranslator.onEncodingVersion(batch, sequence, time, event);
    }

    @Override
    public void onFeeTierChanged(final FeeTierChangedDecoder event) {
        AdminTranslator.onFeeTier(batch, sequence, time, event);
    }

    @Override
    public void onFeeTierEarned(final FeeTierEarnedDecoder event) {
        FirmTranslator.onEarned(batch, sequence, time, event);
    }

    @Override
    public void onGenesisApplied(final GenesisAppliedDecoder event) {
        AdminTranslator.onGenesis(batch, sequence, time, event);
    }

    @Override
    public void onInstrumentCreated(final InstrumentCreatedDecoder event) {
        admin.onInstrument(batch, sequence, time, event);
    }

    @Override
    public void onInstrumentRulesChanged(final InstrumentRulesChangedDecoder event) {
        RiskTranslator.onRules(batch, sequence, time, event);
    }

    @Override
    public void onInstrumentStatusChanged(final InstrumentStatusChangedDecoder event) {
        AdminTranslator.onInstrumentStatus(batch, sequence, time, event);
    }

    @Override
    public void onInstrumentTermsChanged(final InstrumentTermsChangedDecoder event) {
        ListingTranslator.onTerms(batch, sequence, time, event);
    }

    @Override
    public void onJournalAcknowledged(final JournalAcknowledgedDecoder event) {
        RetentionTranslator.onAcknowledged(batch, sequence, time, event);
    }

    @Override
    public void onJournalSpaceChanged(final JournalSpaceChangedDecoder event) {
        RetentionTranslator.onSpace(batch, sequence, time, event);
    }

    @Override
    public void onListingChanged(final ListingChangedDecoder event) {
        ListingTranslator.onListing(batch, sequence, time, event);
    }

    @Override
    public void onMakerProtectionChanged(final MakerProtectionChangedDecoder event) {
        FirmTranslator.onProtection(batch, sequence, time, event);
    }

    @Override
    public void onMarketFeesChanged(final MarketFeesChangedDecoder event) {
        FirmTranslator.onMarketFees(batch, sequence, time, event);
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        orders.onAccepted(batch, sequence, time, event);
    }

    @Override
    public void onOrderAmended(final OrderAmendedDecoder event) {
        orders.onAmended(batch, sequence, time, event);
    }

    @Override
    public void onOrderCancelled(final OrderCancelledDecoder event) {
        orders.onCancelled(batch, sequence, time, event);
    }

    @Override
    public void onOrderReduced(final OrderReducedDecoder event) {
        orders.onReduced(batch, sequence, time, event);
    }

    @Override
    public void onOrderRefilled(final OrderRefilledDecoder event) {
        batch.orders.change(event.orderId()).touch(sequence, time);
    }

    @Override
    public void onOrderRested(final OrderRestedDecoder event) {
        batch.orders.change(event.orderId()).touch(sequence, time).stopWaiting();
    }

    @Override
    public void onOrderTerms(final OrderTermsDecoder event) {
        OrderTranslator.onTerms(batch, sequence, time, event);
    }

    @Override
    public void onOrderTriggered(final OrderTriggeredDecoder event) {
        orders.onTriggered(batch, sequence, time, event);
    }

    @Override
    public void onPrincipalChanged(final PrincipalChangedDecoder event) {
        AdminTranslator.onPrincipal(batch, sequence, time, event);
    }

    @Override
    public void onRetentionChanged(final RetentionChangedDecoder event) {
        RetentionTranslator.onRetention(batch, sequence, time, event);
    }

    @Override
    public void onSpendingChanged(final SpendingChangedDecoder event) {
        // Nothing to record: the trades and withdrawals that count against a spending limit have their own rows.
    }

    @Override
    public void onSpendingLimitChanged(final SpendingLimitChangedDecoder event) {
        RiskTranslator.onSpendingLimit(batch, sequence, time, event);
    }

    @Override
    public void onStateHashRecorded(final StateHashRecordedDecoder event) {
        AdminTranslator.onStateHash(batch, sequence, time, event);
    }

    @Override
    public void onSubAccountChanged(final SubAccountChangedDecoder event) {
        FirmTranslator.onSubAccount(batch, sequence, time, event);
    }

    @Override
    public void onTrade(final TradeDecoder event) {
        trades.onTrade(batch, sequence, time, event);
        batch.hasDecTrade |= dec.onTrade(sequence, time, event);
    }

    @Override
    public void onVolumeTierChanged(final VolumeTierChangedDecoder event) {
        FirmTranslator.onVolumeTier(batch, sequence, time, event);
    }

    @Override
    public void onWithdrawalCancelRequested(final WithdrawalCancelRequestedDecoder event) {
        FundsTranslator.onCancelRequested(batch, sequence, time, event);
    }

    @Override
    public void onWithdrawalEnded(final WithdrawalEndedDecoder event) {
        FundsTranslator.onEnded(batch, sequence, time, event);
        dec.onWithdrawalEnded(sequence, event);
    }

    @Override
    public void onWithdrawalRequested(final WithdrawalRequestedDecoder event) {
        FundsTranslator.onRequested(batch, sequence, time, event);
    }

    @Override
    public void onWithdrawalRulesChanged(final WithdrawalRulesChangedDecoder event) {
        FundsTranslator.onRules(batch, sequence, time, event);
    }
}
