package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.event.AccountChangedDecoder;
import io.unidatum.exchange.sbe.event.AccountLimitsChangedDecoder;
import io.unidatum.exchange.sbe.event.ApiKeyChangedDecoder;
import io.unidatum.exchange.sbe.event.AssetChangedDecoder;
import io.unidatum.exchange.sbe.event.AssetCreatedDecoder;
import io.unidatum.exchange.sbe.event.AuctionUncrossedDecoder;
import io.unidatum.exchange.sbe.event.BackEndChangedDecoder;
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
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.sbe.MessageDecoderFlyweight;

/** Decodes journal events and dispatches them by template id. Does not allocate. Not thread safe. */
public final class EventReader {
    private final Int2ObjectHashMap<MessageDecoderFlyweight> byTemplateId = new Int2ObjectHashMap<>();
    private final AccountChangedDecoder accountChanged = known(new AccountChangedDecoder());
    private final AccountLimitsChangedDecoder accountLimitsChanged = known(new AccountLimitsChangedDecoder());
    private final ApiKeyChangedDecoder apiKeyChanged = known(new ApiKeyChangedDecoder());
    private final AssetChangedDecoder assetChanged = known(new AssetChangedDecoder());
    private final AssetCreatedDecoder assetCreated = known(new AssetCreatedDecoder());
    private final AuctionUncrossedDecoder auctionUncrossed = known(new AuctionUncrossedDecoder());
    private final BackEndChangedDecoder backEndChanged = known(new BackEndChangedDecoder());
    private final BalanceChangedDecoder balanceChanged = known(new BalanceChangedDecoder());
    private final CapacityChangedDecoder capacityChanged = known(new CapacityChangedDecoder());
    private final ConnectionChangedDecoder connectionChanged = known(new ConnectionChangedDecoder());
    private final ConsumerChangedDecoder consumerChanged = known(new ConsumerChangedDecoder());
    private final DeadManTimerSetDecoder deadManTimerSet = known(new DeadManTimerSetDecoder());
    private final EncodingVersionChangedDecoder encodingVersionChanged = known(new EncodingVersionChangedDecoder());
    private final FeeTierChangedDecoder feeTierChanged = known(new FeeTierChangedDecoder());
    private final FeeTierEarnedDecoder feeTierEarned = known(new FeeTierEarnedDecoder());
    private final GenesisAppliedDecoder genesisApplied = known(new GenesisAppliedDecoder());
    private final InstrumentCreatedDecoder instrumentCreated = known(new InstrumentCreatedDecoder());
    private final InstrumentRulesChangedDecoder instrumentRulesChanged = known(new InstrumentRulesChangedDecoder());
    private final InstrumentStatusChangedDecoder instrumentStatusChanged = known(new InstrumentStatusChangedDecoder());
    private final InstrumentTermsChangedDecoder instrumentTermsChanged = known(new InstrumentTermsChangedDecoder());
    private final JournalAcknowledgedDecoder journalAcknowledged = known(new JournalAcknowledgedDecoder());
    private final JournalSpaceChangedDecoder journalSpaceChanged = known(new JournalSpaceChangedDecoder());
    private final ListingChangedDecoder listingChanged = known(new ListingChangedDecoder());
    private final MakerProtectionChangedDecoder makerProtectionChanged = known(new MakerProtectionChangedDecoder());
    private final MarketFeesChangedDecoder marketFeesChanged = known(new MarketFeesChangedDecoder());
    private final OrderAcceptedDecoder orderAccepted = known(new OrderAcceptedDecoder());
    private final OrderAmendedDecoder orderAmended = known(new OrderAmendedDecoder());
    private final OrderCancelledDecoder orderCancelled = known(new OrderCancelledDecoder());
    private final OrderReducedDecoder orderReduced = known(new OrderReducedDecoder());
    private final OrderRefilledDecoder orderRefilled = known(new OrderRefilledDecoder());
    private final OrderRestedDecoder orderRested = known(new OrderRestedDecoder());
    private final OrderTermsDecoder orderTerms = known(new OrderTermsDecoder());
    private final OrderTriggeredDecoder orderTriggered = known(new OrderTriggeredDecoder());
    private final PrincipalChangedDecoder principalChanged = known(new PrincipalChangedDecoder());
    private final RetentionChangedDecoder retentionChanged = known(new RetentionChangedDecoder());
    private final SpendingChangedDecoder spendingChanged = known(new SpendingChangedDecoder());
    private final SpendingLimitChangedDecoder spendingLimitChanged = known(new SpendingLimitChangedDecoder());
    private final StateHashRecordedDecoder stateHashRecorded = known(new StateHashRecordedDecoder());
    private final SubAccountChangedDecoder subAccountChanged = known(new SubAccountChangedDecoder());
    private final TradeDecoder trade = known(new TradeDecoder());
    private final VolumeTierChangedDecoder volumeTierChanged = known(new VolumeTierChangedDecoder());
    private final WithdrawalCancelRequestedDecoder withdrawalCancelRequested =
            known(new WithdrawalCancelRequestedDecoder());
    private final WithdrawalEndedDecoder withdrawalEnded = known(new WithdrawalEndedDecoder());
    private final WithdrawalRequestedDecoder withdrawalRequested = known(new WithdrawalRequestedDecoder());
    private final WithdrawalRulesChangedDecoder withdrawalRulesChanged = known(new WithdrawalRulesChangedDecoder());

    /** Dispatches an event. Returns false, without calling the listener, if the template is unknown to this build. */
    public boolean read(
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version,
            final EventListener listener) {
        switch (templateId) {
            case AccountChangedDecoder.TEMPLATE_ID ->
                listener.onAccountChanged(accountChanged.wrap(buffer, offset, blockLength, version));
            case AccountLimitsChangedDecoder.TEMPLATE_ID ->
                listener.onAccountLimitsChanged(accountLimitsChanged.wrap(buffer, offset, blockLength, version));
            case ApiKeyChangedDecoder.TEMPLATE_ID ->
                listener.onApiKeyChanged(apiKeyChanged.wrap(buffer, offset, blockLength, version));
            case AssetChangedDecoder.TEMPLATE_ID ->
                listener.onAssetChanged(assetChanged.wrap(buffer, offset, blockLength, version));
            case AssetCreatedDecoder.TEMPLATE_ID ->
                listener.onAssetCreated(assetCreated.wrap(buffer, offset, blockLength, version));
            case AuctionUncrossedDecoder.TEMPLATE_ID ->
                listener.onAuctionUncrossed(auctionUncrossed.wrap(buffer, offset, blockLength, version));
            case BackEndChangedDecoder.TEMPLATE_ID ->
                listener.onBackEndChanged(backEndChanged.wrap(buffer, offset, blockLength, version));
            case BalanceChangedDecoder.TEMPLATE_ID ->
                listener.onBalanceChanged(balanceChanged.wrap(buffer, offset, blockLength, version));
            case CapacityChangedDecoder.TEMPLATE_ID ->
                listener.onCapacityChanged(capacityChanged.wrap(buffer, offset, blockLength, version));
            case ConnectionChangedDecoder.TEMPLATE_ID ->
                listener.onConnectionChanged(connectionChanged.wrap(buffer, offset, blockLength, version));
            case ConsumerChangedDecoder.TEMPLATE_ID ->
                listener.onConsumerChanged(consumerChanged.wrap(buffer, offset, blockLength, version));
            case DeadManTimerSetDecoder.TEMPLATE_ID ->
                listener.onDeadManTimerSet(deadManTimerSet.wrap(buffer, offset, blockLength, version));
            case EncodingVersionChangedDecoder.TEMPLATE_ID ->
                listener.onEncodingVersionChanged(encodingVersionChanged.wrap(buffer, offset, blockLength, version));
            case FeeTierChangedDecoder.TEMPLATE_ID ->
                listener.onFeeTierChanged(feeTierChanged.wrap(buffer, offset, blockLength, version));
            case FeeTierEarnedDecoder.TEMPLATE_ID ->
                listener.onFeeTierEarned(feeTierEarned.wrap(buffer, offset, blockLength, version));
            case GenesisAppliedDecoder.TEMPLATE_ID ->
                listener.onGenesisApplied(genesisApplied.wrap(buffer, offset, blockLength, version));
            case InstrumentCreatedDecoder.TEMPLATE_ID ->
                listener.onInstrumentCreated(instrumentCreated.wrap(buffer, offset, blockLength, version));
            case InstrumentRulesChangedDecoder.TEMPLATE_ID ->
                listener.onInstrumentRulesChanged(instrumentRulesChanged.wrap(buffer, offset, blockLength, version));
            case InstrumentStatusChangedDecoder.TEMPLATE_ID ->
                listener.onInstrumentStatusChanged(instrumentStatusChanged.wrap(buffer, offset, blockLength, version));
            case InstrumentTermsChangedDecoder.TEMPLATE_ID ->
                listener.onInstrumentTermsChanged(instrumentTermsChanged.wrap(buffer, offset, blockLength, version));
            case JournalAcknowledgedDecoder.TEMPLATE_ID ->
                listener.onJournalAcknowledged(journalAcknowledged.wrap(buffer, offset, blockLength, version));
            case JournalSpaceChangedDecoder.TEMPLATE_ID ->
                listener.onJournalSpaceChanged(journalSpaceChanged.wrap(buffer, offset, blockLength, version));
            case ListingChangedDecoder.TEMPLATE_ID ->
                listener.onListingChanged(listingChanged.wrap(buffer, offset, blockLength, version));
            case MakerProtectionChangedDecoder.TEMPLATE_ID ->
                listener.onMakerProtectionChanged(makerProtectionChanged.wrap(buffer, offset, blockLength, version));
            case MarketFeesChangedDecoder.TEMPLATE_ID ->
                listener.onMarketFeesChanged(marketFeesChanged.wrap(buffer, offset, blockLength, version));
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                listener.onOrderAccepted(orderAccepted.wrap(buffer, offset, blockLength, version));
            case OrderAmendedDecoder.TEMPLATE_ID ->
                listener.onOrderAmended(orderAmended.wrap(buffer, offset, blockLength, version));
            case OrderCancelledDecoder.TEMPLATE_ID ->
                listener.onOrderCancelled(orderCancelled.wrap(buffer, offset, blockLength, version));
            case OrderReducedDecoder.TEMPLATE_ID ->
                listener.onOrderReduced(orderReduced.wrap(buffer, offset, blockLength, version));
            case OrderRefilledDecoder.TEMPLATE_ID ->
                listener.onOrderRefilled(orderRefilled.wrap(buffer, offset, blockLength, version));
            case OrderRestedDecoder.TEMPLATE_ID ->
                listener.onOrderRested(orderRested.wrap(buffer, offset, blockLength, version));
            case OrderTermsDecoder.TEMPLATE_ID ->
                listener.onOrderTerms(orderTerms.wrap(buffer, offset, blockLength, version));
            case OrderTriggeredDecoder.TEMPLATE_ID ->
                listener.onOrderTriggered(orderTriggered.wrap(buffer, offset, blockLength, version));
            case PrincipalChangedDecoder.TEMPLATE_ID ->
                listener.onPrincipalChanged(principalChanged.wrap(buffer, offset, blockLength, version));
            case RetentionChangedDecoder.TEMPLATE_ID ->
                listener.onRetentionChanged(retentionChanged.wrap(buffer, offset, blockLength, version));
            case SpendingChangedDecoder.TEMPLATE_ID ->
                listener.onSpendingChanged(spendingChanged.wrap(buffer, offset, blockLength, version));
            case SpendingLimitChangedDecoder.TEMPLATE_ID ->
                listener.onSpendingLimitChanged(spendingLimitChanged.wrap(buffer, offset, blockLength, version));
            case StateHashRecordedDecoder.TEMPLATE_ID ->
                listener.onStateHashRecorded(stateHashRecorded.wrap(buffer, offset, blockLength, version));
            case SubAccountChangedDecoder.TEMPLATE_ID ->
                listener.onSubAccountChanged(subAccountChanged.wrap(buffer, offset, blockLength, version));
            case TradeDecoder.TEMPLATE_ID -> listener.onTrade(trade.wrap(buffer, offset, blockLength, version));
            case VolumeTierChangedDecoder.TEMPLATE_ID ->
                listener.onVolumeTierChanged(volumeTierChanged.wrap(buffer, offset, blockLength, version));
            case WithdrawalCancelRequestedDecoder.TEMPLATE_ID ->
                listener.onWithdrawalCancelRequested(
                        withdrawalCancelRequested.wrap(buffer, offset, blockLength, version));
            case WithdrawalEndedDecoder.TEMPLATE_ID ->
                listener.onWithdrawalEnded(withdrawalEnded.wrap(buffer, offset, blockLength, version));
            case WithdrawalRequestedDecoder.TEMPLATE_ID ->
                listener.onWithdrawalRequested(withdrawalRequested.wrap(buffer, offset, blockLength, version));
            case WithdrawalRulesChangedDecoder.TEMPLATE_ID ->
                listener.onWithdrawalRulesChanged(withdrawalRulesChanged.wrap(buffer, offset, blockLength, version));
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Returns the reused decoder of an event, or null if the template is unknown to this build. */
    public MessageDecoderFlyweight decoder(final int templateId) {
        return byTemplateId.get(templateId);
    }

    private <D extends MessageDecoderFlyweight> D known(final D decoder) {
        byTemplateId.put(decoder.sbeTemplateId(), decoder);
        return decoder;
    }
}
