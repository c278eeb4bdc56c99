package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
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
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

/** A journal event, including its header. It is compared byte for byte and formatted by its SBE decoder. */
public record ModelEvent(byte[] bytes) {
    private static final Map<Integer, Supplier<MessageDecoderFlyweight>> DECODERS = new HashMap<>();

    static {
        final List<Supplier<MessageDecoderFlyweight>> all = List.of(
                GenesisAppliedDecoder::new,
                AssetCreatedDecoder::new,
                AssetChangedDecoder::new,
                ListingChangedDecoder::new,
                InstrumentTermsChangedDecoder::new,
                InstrumentCreatedDecoder::new,
                InstrumentStatusChangedDecoder::new,
                AccountChangedDecoder::new,
                FeeTierChangedDecoder::new,
                ApiKeyChangedDecoder::new,
                PrincipalChangedDecoder::new,
                EncodingVersionChangedDecoder::new,
                StateHashRecordedDecoder::new,
                InstrumentRulesChangedDecoder::new,
                AccountLimitsChangedDecoder::new,
                ConnectionChangedDecoder::new,
                DeadManTimerSetDecoder::new,
                ConsumerChangedDecoder::new,
                JournalAcknowledgedDecoder::new,
                JournalSpaceChangedDecoder::new,
                RetentionChangedDecoder::new,
                CapacityChangedDecoder::new,
                BalanceChangedDecoder::new,
                OrderAcceptedDecoder::new,
                OrderRestedDecoder::new,
                TradeDecoder::new,
                OrderCancelledDecoder::new,
                OrderAmendedDecoder::new,
                OrderTermsDecoder::new,
                OrderTriggeredDecoder::new,
                OrderRefilledDecoder::new,
                OrderReducedDecoder::new,
                AuctionUncrossedDecoder::new,
                WithdrawalRulesChangedDecoder::new,
                WithdrawalRequestedDecoder::new,
                WithdrawalCancelRequestedDecoder::new,
                SpendingLimitChangedDecoder::new,
                SpendingChangedDecoder::new,
                FeeTierEarnedDecoder::new,
                MakerProtectionChangedDecoder::new,
                MarketFeesChangedDecoder::new,
                SubAccountChangedDecoder::new,
                VolumeTierChangedDecoder::new,
                WithdrawalEndedDecoder::new);
        all.forEach(decoder -> DECODERS.put(decoder.get().sbeTemplateId(), decoder));
    }

    /** The id of the event's template. */
    public int templateId() {
        return new MessageHeaderDecoder().wrap(new UnsafeBuffer(bytes), 0).templateId();
    }

    /** The event's name, followed by the reason if it has one. */
    public String kind() {
        final MessageDecoderFlyweight decoder = decoder();
        if (decoder instanceof OrderCancelledDecoder cancelled) {
            return "OrderCancelled " + cancelled.reason();
        }
        if (decoder instanceof OrderReducedDecoder reduced) {
            return "OrderReduced " + reduced.reason();
        }
        return decoder == null ? "?" : decoder.getClass().getSimpleName().replace("Decoder", "");
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof ModelEvent event && Arrays.equals(bytes, event.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        final MessageDecoderFlyweight decoder = decoder();
        if (decoder == null) {
            return "event template " + templateId() + " " + Arrays.toString(bytes);
        }
        return decoder.toString()
                .replaceAll("sbeTemplateId=\\d+\\|sbeSchemaId=\\d+\\|sbeSchemaVersion=\\d+\\|", "")
                .replaceAll("origin=\\(requestIdHigh=(-?\\d+)\\|requestIdLow=(-?\\d+)\\|actor=(\\d+)\\)", "by $2");
    }

    /** Returns null if the template is unknown. */
    private MessageDecoderFlyweight decoder() {
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, 0);
        final Supplier<MessageDecoderFlyweight> decoder = DECODERS.get(header.templateId());
        return decoder == null
                ? null
                : decoder.get()
                        .wrap(buffer, MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
    }
}
