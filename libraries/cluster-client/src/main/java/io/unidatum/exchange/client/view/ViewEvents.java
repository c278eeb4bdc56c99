package io.unidatum.exchange.client.view;

import io.unidatum.exchange.protocol.EventListener;
import io.unidatum.exchange.protocol.EventReader;
import io.unidatum.exchange.sbe.event.AccountChangedDecoder;
import io.unidatum.exchange.sbe.event.AccountLimitsChangedDecoder;
import io.unidatum.exchange.sbe.event.ApiKeyChangedDecoder;
import io.unidatum.exchange.sbe.event.AssetChangedDecoder;
import io.unidatum.exchange.sbe.event.AssetCreatedDecoder;
import io.unidatum.exchange.sbe.event.BalanceChangedDecoder;
import io.unidatum.exchange.sbe.event.ConnectionChangedDecoder;
import io.unidatum.exchange.sbe.event.DeadManTimerSetDecoder;
import io.unidatum.exchange.sbe.event.EncodingVersionChangedDecoder;
import io.unidatum.exchange.sbe.event.FeeTierChangedDecoder;
import io.unidatum.exchange.sbe.event.FeeTierEarnedDecoder;
import io.unidatum.exchange.sbe.event.GenesisAppliedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentCreatedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentRulesChangedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentStatusChangedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentTermsChangedDecoder;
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
import io.unidatum.exchange.sbe.event.SpendingChangedDecoder;
import io.unidatum.exchange.sbe.event.SpendingLimitChangedDecoder;
import io.unidatum.exchange.sbe.event.SubAccountChangedDecoder;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import io.unidatum.exchange.sbe.event.VolumeTierChangedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalCancelRequestedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalEndedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalRequestedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalRulesChangedDecoder;
import org.agrona.DirectBuffer;

/** Applies journal events to the view. Events carry the resulting balances, so there is little to compute. */
final class ViewEvents implements EventListener {
    private final EventReader reader = new EventReader();
    private final ViewChanges changes;
    private final TradeEventApplier trades;
    private final OrderEventApplier orders;
    private final AccountEventApplier accounts;
    private final FundEventApplier funds;
    private final AdministrationEventApplier administration;
    private int templateId;

    ViewEvents(final ViewState state) {
        changes = new ViewChanges(state);
        trades = new TradeEventApplier(changes);
        orders = new OrderEventApplier(changes);
        accounts = new AccountEventApplier(changes);
        funds = new FundEventApplier(changes);
        administration = new AdministrationEventApplier(changes);
    }

    void listener(final ExchangeViewListener newListener) {
        changes.listener = newListener;
    }

    ExchangeViewListener listener() {
        return changes.listener;
    }

    long sequence() {
        return changes.sequence;
    }

    int templateId() {
        return templateId;
    }

    void onEvent(
            final long sequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        changes.sequence = sequence;
        changes.time = time;
        this.templateId = templateId;
        // Unknown events from later versions are ignored.
        reader.read(templateId, buffer, offset, blockLength, version, this);
    }

    @Override
    public void onAccountChanged(final AccountChangedDecoder event) {
        accounts.onAccount(event);
    }

    @Override
    public void onAccountLimitsChanged(final AccountLimitsChangedDecoder event) {
        accounts.onLimits(event);
    }

    @Override
    public void onApiKeyChanged(final ApiKeyChangedDecoder event) {
        accounts.onApiKey(event);
    }

    @Override
    public void onAssetChanged(final AssetChangedDecoder event) {
        administration.onAssetDescription(event);
    }

    @Override
    public void onAssetCreated(final AssetCreatedDecoder event) {
        administration.onAsset(event);
    }

    @Override
    public void onBalanceChanged(final BalanceChangedDecoder event) {
        funds.onBalance(event);
    }

    @Override
    public void onConnectionChanged(final ConnectionChangedDecoder event) {
        accounts.onConnection(event);
    }

    @Override
    public void onDeadManTimerSet(final DeadManTimerSetDecoder event) {
        accounts.onDeadManTimer(event);
    }

    @Override
    public void onEncodingVersionChanged(final EncodingVersionChangedDecoder event) {
        administration.onEncodingVersion(event);
    }

    @Override
    public void onFeeTierChanged(final FeeTierChangedDecoder event) {
        administration.onFeeTier(event);
    }

    @Override
    public void onFeeTierEarned(final FeeTierEarnedDecoder event) {
        accounts.onTierEarned(event);
    }

    @Override
    public void onGenesisApplied(final GenesisAppliedDecoder event) {
        administration.onGenesis(event);
    }

    @Override
    public void onInstrumentCreated(final InstrumentCreatedDecoder event) {
        administration.onInstrument(event);
    }

    @Override
    public void onInstrumentRulesChanged(final InstrumentRulesChangedDecoder event) {
        administration.onInstrumentRules(event);
    }

    @Override
    public void onInstrumentStatusChanged(final InstrumentStatusChangedDecoder event) {
        administration.onInstrumentStatus(event);
    }

    @Override
    public void onInstrumentTermsChanged(final InstrumentTermsChangedDecoder event) {
        administration.onInstrumentTerms(event);
    }

    @Override
    public void onListingChanged(final ListingChangedDecoder event) {
        administration.onListing(event);
    }

    @Override
    public void onMakerProtectionChanged(final MakerProtectionChangedDecoder event) {
        accounts.onProtection(event);
    }

    @Override
    public void onMarketFeesChanged(final MarketFeesChangedDecoder event) {
        administration.onMarketFees(event);
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        orders.onAccepted(event);
    }

    @Override
    public void onOrderAmended(final OrderAmendedDecoder event) {
        orders.onAmended(event);
    }

    @Override
    public void onOrderCancelled(final OrderCancelledDecoder event) {
        orders.onCancelled(event);
    }

    @Override
    public void onOrderReduced(final OrderReducedDecoder event) {
        orders.onReduced(event);
    }

    @Override
    public void onOrderRefilled(final OrderRefilledDecoder event) {
        orders.onDisplayed(event.orderId());
    }

    @Override
    public void onOrderRested(final OrderRestedDecoder event) {
        orders.onDisplayed(event.orderId());
    }

    @Override
    public void onOrderTerms(final OrderTermsDecoder event) {
        orders.onTerms(event);
    }

    @Override
    public void onOrderTriggered(final OrderTriggeredDecoder event) {
        orders.onTriggered(event);
    }

    @Override
    public void onPrincipalChanged(final PrincipalChangedDecoder event) {
        administration.onPrincipal(event);
    }

    @Override
    public void onSpendingChanged(final SpendingChangedDecoder event) {
        accounts.onSpending(event);
    }

    @Override
    public void onSpendingLimitChanged(final SpendingLimitChangedDecoder event) {
        accounts.onSpendingLimit(event);
    }

    @Override
    public void onSubAccountChanged(final SubAccountChangedDecoder event) {
        accounts.onSubAccount(event);
    }

    @Override
    public void onTrade(final TradeDecoder event) {
        trades.onTrade(event);
    }

    @Override
    public void onVolumeTierChanged(final VolumeTierChangedDecoder event) {
        administration.onVolumeTier(event);
    }

    @Override
    public void onWithdrawalCancelRequested(final WithdrawalCancelRequestedDecoder event) {
        funds.onCancelRequested(event);
    }

    @Override
    public void onWithdrawalEnded(final WithdrawalEndedDecoder event) {
        funds.onEnded(event);
    }

    @Override
    public void onWithdrawalRequested(final WithdrawalRequestedDecoder event) {
        funds.onRequested(event);
    }

    @Override
    public void onWithdrawalRulesChanged(final WithdrawalRulesChangedDecoder event) {
        funds.onRules(event);
    }
}
