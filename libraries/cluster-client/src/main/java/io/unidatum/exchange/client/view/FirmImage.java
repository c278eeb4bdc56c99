package io.unidatum.exchange.client.view;

import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.sbe.snapshot.FirmTimerStateDecoder;
import io.unidatum.exchange.sbe.snapshot.FirmVolumeStateDecoder;
import io.unidatum.exchange.sbe.snapshot.MakerProtectionStateDecoder;
import io.unidatum.exchange.sbe.snapshot.MarketFeesStateDecoder;
import io.unidatum.exchange.sbe.snapshot.VolumeDayStateDecoder;
import io.unidatum.exchange.sbe.snapshot.VolumeTierStateDecoder;
import org.agrona.DirectBuffer;

/** Loads firms' fees, volumes and dead-man timers, and market-maker protections, from a state image. */
final class FirmImage {
    private final ViewState state;
    private final VolumeTierStateDecoder tier = new VolumeTierStateDecoder();
    private final MarketFeesStateDecoder market = new MarketFeesStateDecoder();
    private final FirmVolumeStateDecoder firm = new FirmVolumeStateDecoder();
    private final VolumeDayStateDecoder day = new VolumeDayStateDecoder();
    private final MakerProtectionStateDecoder protection = new MakerProtectionStateDecoder();

    FirmImage(final ViewState state) {
        this.state = state;
    }

    void onMessage(
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        switch (templateId) {
            case VolumeTierStateDecoder.TEMPLATE_ID -> {
                tier.wrap(buffer, offset, blockLength, version);
                state.fees.setMinVolume(tier.feeTier(), tier.assetId(), tier.minVolume());
            }
            case MarketFeesStateDecoder.TEMPLATE_ID -> {
                market.wrap(buffer, offset, blockLength, version);
                state.fees.setOwn(
                        market.instrumentId(),
                        market.feeTier(),
                        new FeeSchedule.Rates(market.makerRate(), market.takerRate()));
            }
            case FirmVolumeStateDecoder.TEMPLATE_ID -> {
                firm.wrap(buffer, offset, blockLength, version);
                state.accountOf(firm.account()).earnedTier(firm.earnedTier());
            }
            case VolumeDayStateDecoder.TEMPLATE_ID -> {
                day.wrap(buffer, offset, blockLength, version);
                state.accountOf(day.account()).traded(day.day(), day.volume());
            }
            case MakerProtectionStateDecoder.TEMPLATE_ID -> {
                protection.wrap(buffer, offset, blockLength, version);
                final AccountView owner = state.accountOf(protection.account());
                owner.protection(new ProtectionView(
                        protection.account(),
                        (int) protection.instrumentId(),
                        protection.quantity(),
                        protection.windowNs(),
                        protection.freezeNs(),
                        protection.frozenUntil()));
            }
            case FirmTimerStateDecoder.TEMPLATE_ID ->
                state.accountOf(new FirmTimerStateDecoder()
                                .wrap(buffer, offset, blockLength, version)
                                .account())
                        .deadManCoversFirm(true);
            default -> {
                // The view does not need capacities, deposit ids or cached request outcomes.
            }
        }
    }
}
