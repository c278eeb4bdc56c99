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

/**
 * Receives decoded journal events from an {@link EventReader}. An event whose method is not overridden is
 * ignored. Decoders are valid only during the call.
 */
public interface EventListener {
    default void onAccountChanged(final AccountChangedDecoder event) {}

    default void onAccountLimitsChanged(final AccountLimitsChangedDecoder event) {}

    default void onApiKeyChanged(final ApiKeyChangedDecoder event) {}

    default void onAssetChanged(final AssetChangedDecoder event) {}

    default void onAssetCreated(final AssetCreatedDecoder event) {}

    default void onAuctionUncrossed(final AuctionUncrossedDecoder event) {}

    default void onBackEndChanged(final BackEndChangedDecoder event) {}

    default void onBalanceChanged(final BalanceChangedDecoder event) {}

    default void onCapacityChanged(final CapacityChangedDecoder event) {}

    default void onConnectionChanged(final ConnectionChangedDecoder event) {}

    default void onConsumerChanged(final ConsumerChangedDecoder event) {}

    default void onDeadManTimerSet(final DeadManTimerSetDecoder event) {}

    default void onEncodingVersionChanged(final EncodingVersionChangedDecoder event) {}

    default void onFeeTierChanged(final FeeTierChangedDecoder event) {}

    default void onFeeTierEarned(final FeeTierEarnedDecoder event) {}

    default void onGenesisApplied(final GenesisAppliedDecoder event) {}

    default void onInstrumentCreated(final InstrumentCreatedDecoder event) {}

    default void onInstrumentRulesChanged(final InstrumentRulesChangedDecoder event) {}

    default void onInstrumentStatusChanged(final InstrumentStatusChangedDecoder event) {}

    default void onInstrumentTermsChanged(final InstrumentTermsChangedDecoder event) {}

    default void onJournalAcknowledged(final JournalAcknowledgedDecoder event) {}

    default void onJournalSpaceChanged(final JournalSpaceChangedDecoder event) {}

    default void onListingChanged(final ListingChangedDecoder event) {}

    default void onMakerProtectionChanged(final MakerProtectionChangedDecoder event) {}

    default void onMarketFeesChanged(final MarketFeesChangedDecoder event) {}

    default void onOrderAccepted(final OrderAcceptedDecoder event) {}

    default void onOrderAmended(final OrderAmendedDecoder event) {}

    default void onOrderCancelled(final OrderCancelledDecoder event) {}

    default void onOrderReduced(final OrderReducedDecoder event) {}

    default void onOrderRefilled(final OrderRefilledDecoder event) {}

    default void onOrderRested(final OrderRestedDecoder event) {}

    default void onOrderTerms(final OrderTermsDecoder event) {}

    default void onOrderTriggered(final OrderTriggeredDecoder event) {}

    default void onPrincipalChanged(final PrincipalChangedDecoder event) {}

    default void onRetentionChanged(final RetentionChangedDecoder event) {}

    default void onSpendingChanged(final SpendingChangedDecoder event) {}

    default void onSpendingLimitChanged(final SpendingLimitChangedDecoder event) {}

    default void onStateHashRecorded(final StateHashRecordedDecoder event) {}

    default void onSubAccountChanged(final SubAccountChangedDecoder event) {}

    default void onTrade(final TradeDecoder event) {}

    default void onVolumeTierChanged(final VolumeTierChangedDecoder event) {}

    default void onWithdrawalCancelRequested(final WithdrawalCancelRequestedDecoder event) {}

    default void onWithdrawalEnded(final WithdrawalEndedDecoder event) {}

    default void onWithdrawalRequested(final WithdrawalRequestedDecoder event) {}

    default void onWithdrawalRulesChanged(final WithdrawalRulesChangedDecoder event) {}
}
