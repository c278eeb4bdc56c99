package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.matching.FirmVolumes;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.FirmVolume;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.TradingVolume;
import io.unidatum.exchange.sbe.snapshot.FirmVolumeStateDecoder;
import io.unidatum.exchange.sbe.snapshot.FirmVolumeStateEncoder;
import io.unidatum.exchange.sbe.snapshot.MarketFeesStateDecoder;
import io.unidatum.exchange.sbe.snapshot.MarketFeesStateEncoder;
import io.unidatum.exchange.sbe.snapshot.VolumeDayStateDecoder;
import io.unidatum.exchange.sbe.snapshot.VolumeDayStateEncoder;
import io.unidatum.exchange.sbe.snapshot.VolumeTierStateDecoder;
import io.unidatum.exchange.sbe.snapshot.VolumeTierStateEncoder;
import java.util.List;

/** Writes and restores fee tier thresholds, per-market rates and the firms' trading volumes. */
final class FeeSnapshot {
    private final FirmVolumeStateEncoder firmEncoder = new FirmVolumeStateEncoder();
    private final VolumeDayStateEncoder dayEncoder = new VolumeDayStateEncoder();
    private final ExchangeState state;

    FeeSnapshot(final ExchangeState state) {
        this.state = state;
    }

    void write(final SnapshotOutput output) {
        writeSchedule(output);
        final List<FirmVolume> volumes = FirmVolumes.all(state);
        volumes.forEach(volume -> writeFirm(output, volume));
        volumes.forEach(volume -> writeDays(output, volume, state.time()));
    }

    void writeSchedule(final SnapshotOutput output) {
        for (short tier = 0; tier < FeeSchedule.NONE; tier++) {
            if (state.fees.volumeAsset() != 0 && state.fees.exists(tier)) {
                new VolumeTierStateEncoder()
                        .wrapAndApplyHeader(output.buffer(), 0, output.header())
                        .minVolume(state.fees.minVolume(tier))
                        .assetId(state.fees.volumeAsset())
                        .feeTier(tier);
                output.emit(VolumeTierStateEncoder.BLOCK_LENGTH);
            }
        }
        state.instruments.sorted().forEach(instrument -> writeRates(output, instrument.id));
    }

    void writeFirm(final SnapshotOutput output, final FirmVolume volume) {
        firmEncoder
                .wrapAndApplyHeader(output.buffer(), 0, output.header())
                .account(state.accounts.id(volume.master))
                .reviewTime(state.deadlines.reviews.time(volume))
                .earnedTier((short) state.accounts.earnedTier(volume.master));
        output.emit(FirmVolumeStateEncoder.BLOCK_LENGTH);
    }

    void read(final VolumeTierStateDecoder tier) {
        SnapshotReader.check(state.fees.exists(tier.feeTier()), "a volume refers to an unknown tier");
        state.fees.setMinVolume(tier.feeTier(), tier.assetId(), tier.minVolume());
    }

    void read(final MarketFeesStateDecoder own) {
        SnapshotReader.check(state.fees.exists(own.feeTier()), "a market has rates for an unknown tier");
        state.fees.setOwn(own.instrumentId(), own.feeTier(), new FeeSchedule.Rates(own.makerRate(), own.takerRate()));
    }

    void read(final FirmVolumeStateDecoder firm) {
        final int master = state.accounts.get(firm.account());
        SnapshotReader.check(master != NO_ACCOUNT, "a volume belongs to an unknown account");
        state.accounts.earnedTier(master, firm.earnedTier());
        state.details.volume(master, new FirmVolume(master, firm.account()));
        state.deadlines.reviews.set(state.details.volume(master), firm.reviewTime());
    }

    void read(final VolumeDayStateDecoder day) {
        final int master = state.accounts.get(day.account());
        SnapshotReader.check(
                master != NO_ACCOUNT && state.details.volume(master) != null,
                "a day's volume belongs to an unknown firm");
        state.details.volume(master).add(day.day(), day.volume());
    }

    private void writeRates(final SnapshotOutput output, final long instrumentId) {
        for (short tier = 0; tier < FeeSchedule.NONE; tier++) {
            final FeeSchedule.Rates rates = state.fees.own(instrumentId, tier);
            if (rates != null) {
                new MarketFeesStateEncoder()
                        .wrapAndApplyHeader(output.buffer(), 0, output.header())
                        .instrumentId(instrumentId)
                        .makerRate(rates.maker())
                        .takerRate(rates.taker())
                        .feeTier(tier);
                output.emit(MarketFeesStateEncoder.BLOCK_LENGTH);
            }
        }
    }

    void writeDays(final SnapshotOutput output, final FirmVolume volume, final long time) {
        final long today = TradingVolume.day(time);
        for (long day = today - TradingVolume.DAYS; day <= today; day++) {
            final long traded = volume.sum(day, day);
            if (traded != 0) {
                dayEncoder
                        .wrapAndApplyHeader(output.buffer(), 0, output.header())
                        .account(state.accounts.id(volume.master))
                        .day(day)
                        .volume(traded);
                output.emit(VolumeDayStateEncoder.BLOCK_LENGTH);
            }
        }
    }
}
