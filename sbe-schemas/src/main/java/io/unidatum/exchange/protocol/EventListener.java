package io.unidatum.exchange.protocol;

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
import org.agrona.sbe.MessageDecoderFlyweight;

/**
 * Receives decoded journal events from an {@link EventReader}. Methods that are not overridden delegate to
 * {@link #onOther}. Decoders are valid only during the call.
 */
public interface EventListener {
    /** Called for an event whose specific method is not overridden. */
    default void onOther(final MessageDecoderFlyweight event) {}

    default void onAccountChanged(final AccountChangedDecoder event) {
        onOther(event);
    }

    default void onAccountLimitsChanged(final AccountLimitsChangedDecoder event) {
        onOther(event);
    }

    default void onApiKeyChanged(final ApiKeyChangedDecoder event) {
        onOther(event);
    }

    default void onAssetChanged(final AssetChangedDecoder event) {
        onOther(event);
    }

    default void onAssetCreated(final AssetCreatedDecoder event) {
        onOther(event);
    }

    default void onAuctionUncrossed(final AuctionUncrossedDecoder event) {
        onOther(event);
    }

    default void onBalanceChanged(final BalanceChangedDecoder event) {
        onOther(event);
    }

    default void onCapacityChanged(final CapacityChangedDecoder event) {
        onOther(event);
    }

    default void onConnectionChanged(final ConnectionChangedDecoder event) {
        onOther(event);
    }

    default void onConsumerChanged(final ConsumerChangedDecoder event) {
        onOther(event);
    }

    default void onDeadManTimerSet(final DeadManTimerSetDecoder event) {
        onOther(event);
    }

    default void onEncodingVersionChanged(final EncodingVersionChangedDecoder event) {
        onOther(event);
    }

    default void onFeeTierChanged(final FeeTierChangedDecoder event) {
        onOther(event);
    }

    default void onFeeTierEarned(final FeeTierEarnedDecoder event) {
        onOther(event);
    }

    default void onGenesisApplied(final GenesisAppliedDecoder event) {
        onOther(event);
    }

    default void onInstrumentCreated(final InstrumentCreatedDecoder event) {
        onOther(event);
    }

    default void onInstrumentRulesChanged(final InstrumentRulesChangedDecoder event) {
        onOther(event);
    }

    default void onInstrumentStatusChanged(final InstrumentStatusChangedDecoder event) {
        onOther(event);
    }

    default void onInstrumentTermsChanged(final InstrumentTermsChangedDecoder event) {
        onOther(event);
    }

    default void onJournalAcknowledged(final JournalAcknowledgedDecoder event) {
        onOther(event);
    }

    default void onJournalSpaceChanged(final JournalSpaceChangedDecoder event) {
        onOther(event);
    }

    default void onListingChanged(final ListingChangedDecoder event) {
        onOther(event);
    }

    default void onMakerProtectionChanged(final MakerProtectionChangedDecoder event) {
        onOther(event);
    }

    default void onMarketFeesChanged(final MarketFeesChangedDecoder event) {
        onOther(event);
    }

    default void onOrderAccepted(final OrderAcceptedDecoder event) {
        onOther(event);
    }

    default void onOrderAmended(final OrderAmendedDecoder event) {
        onOther(event);
    }

    default void onOrderCancelled(final OrderCancelledDecoder event) {
        onOther(event);
    }

    default void onOrderReduced(final OrderReducedDecoder event) {
        onOther(event);
    }

    default void onOrderRefilled(final OrderRefilledDecoder event) {
        onOther(event);
    }

    default void onOrderRested(final OrderRestedDecoder event) {
        onOther(event);
    }

    default void onOrderTerms(final OrderTermsDecoder event) {
        onOther(event);
    }

    default void onOrderTriggered(final OrderTriggeredDecoder event) {
        onOther(event);
    }

    default void onPrincipalChanged(final PrincipalChangedDecoder event) {
        onOther(event);
    }

    default void onRetentionChanged(final RetentionChangedDecoder event) {
        onOther(event);
    }

    default void onSpendingChanged(final SpendingChangedDecoder event) {
        onOther(event);
    }

    default void onSpendingLimitChanged(final SpendingLimitChangedDecoder event) {
        onOther(event);
    }

    default void onStateHashRecorded(final StateHashRecordedDecoder event) {
        onOther(event);
    }

    default void onSubAccountChanged(final SubAccountChangedDecoder event) {
        onOther(event);
    }

    default void onTrade(final TradeDecoder event) {
        onOther(event);
    }

    default void onVolumeTierChanged(final VolumeTierChangedDecoder event) {
        onOther(event);
    }

    default void onWithdrawalCancelRequested(final WithdrawalCancelRequestedDecoder event) {
        onOther(event);
    }

    default void onWithdrawalEnded(final WithdrawalEndedDecoder event) {
        onOther(event);
    }

    default void onWithdrawalRequested(final WithdrawalRequestedDecoder event) {
        onOther(event);
    }

    default void onWithdrawalRulesChanged(final WithdrawalRulesChangedDecoder event) {
        onOther(event);
    }
}
