package io.unidatum.exchange.ledger.events;

import io.unidatum.exchange.ledger.rows.AuditDetails;
import io.unidatum.exchange.ledger.rows.ReferenceRows;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.event.FeeTierEarnedDecoder;
import io.unidatum.exchange.sbe.event.MakerProtectionChangedDecoder;
import io.unidatum.exchange.sbe.event.MarketFeesChangedDecoder;
import io.unidatum.exchange.sbe.event.SubAccountChangedDecoder;
import io.unidatum.exchange.sbe.event.VolumeTierChangedDecoder;
import java.time.OffsetDateTime;

/** Turns sub-accounts, fees by volume and market, and maker protection into rows. Not thread safe. */
final class FirmTranslator extends Translator {
    private static final String SUB_ACCOUNT =
            "UPDATE accounts SET master_account = ?, name = ?, sequence = ?, updated_at = ? WHERE account_id = ?";
    private static final String VOLUME_TIER =
            "UPDATE fee_tiers SET min_volume = ?, volume_asset = ?, sequence = ?, updated_at = ? WHERE fee_tier = ?";
    private static final String EARNED = "UPDATE accounts SET earned_tier = ?, earned_volume = ? WHERE account_id = ?";
    private static final String MARKET_FEES = """
        INSERT INTO market_fees (instrument_id, fee_tier, maker_rate, taker_rate, enabled, sequence, updated_at)
        VALUES (?, ?, ?, ?, ?, ?, ?)
        ON CONFLICT (instrument_id, fee_tier) DO UPDATE SET
          maker_rate = excluded.maker_rate, taker_rate = excluded.taker_rate, enabled = excluded.enabled,
          sequence = excluded.sequence, updated_at = excluded.updated_at
        """;
    private static final String PROTECTION = """
        INSERT INTO maker_protections (account_id, instrument_id, quantity, window_ns, freeze_ns, frozen_until,
          sequence, updated_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?)
        ON CONFLICT (account_id, instrument_id) DO UPDATE SET
          quantity = excluded.quantity, window_ns = excluded.window_ns, freeze_ns = excluded.freeze_ns,
          frozen_until = excluded.frozen_until, sequence = excluded.sequence, updated_at = excluded.updated_at
        """;

    @Override
    public void onSubAccountChanged(final SubAccountChangedDecoder event) {
        batch.reference.add(
                SUB_ACCOUNT, event.masterAccount(), event.name(), sequence, ReferenceRows.time(time), event.account());
        final AuditDetails details = new AuditDetails("SubAccountChanged")
                .amount("masterAccount", event.masterAccount())
                .text("name", event.name());
        batch.audit(sequence, time, event.account(), event.origin(), details);
    }

    @Override
    public void onVolumeTierChanged(final VolumeTierChangedDecoder event) {
        batch.reference.add(
                VOLUME_TIER, event.minVolume(), event.assetId(), sequence, ReferenceRows.time(time), event.feeTier());
        final AuditDetails details = new AuditDetails("VolumeTierChanged")
                .number("feeTier", event.feeTier())
                .number("assetId", event.assetId())
                .amount("minVolume", event.minVolume());
        batch.audit(sequence, time, null, event.origin(), details);
    }

    @Override
    public void onFeeTierEarned(final FeeTierEarnedDecoder event) {
        final Short tier = event.feeTier() == FeeSchedule.NONE ? null : event.feeTier();
        batch.reference.add(EARNED, tier, event.volume(), event.account());
        final AuditDetails details = new AuditDetails("FeeTierEarned").amount("volume", event.volume());
        if (tier != null) {
            details.number("feeTier", tier);
        }
        batch.audit(sequence, time, event.account(), null, details);
    }

    @Override
    public void onMarketFeesChanged(final MarketFeesChangedDecoder event) {
        final boolean enabled = event.enabled() == BooleanType.TRUE;
        batch.reference.add(
                MARKET_FEES,
                event.instrumentId(),
                event.feeTier(),
                event.makerRate(),
                event.takerRate(),
                enabled,
                sequence,
                ReferenceRows.time(time));
        final AuditDetails details = new AuditDetails("MarketFeesChanged")
                .number("instrumentId", event.instrumentId())
                .number("feeTier", event.feeTier())
                .number("makerRate", event.makerRate())
                .number("takerRate", event.takerRate())
                .flag("enabled", enabled);
        batch.audit(sequence, time, null, event.origin(), details);
    }

    @Override
    public void onMakerProtectionChanged(final MakerProtectionChangedDecoder event) {
        final long until = event.frozenUntil();
        // The JDBC driver maps OffsetDateTime.MAX to PostgreSQL's 'infinity'.
        final OffsetDateTime end = until == Long.MAX_VALUE ? OffsetDateTime.MAX : ReferenceRows.time(until);
        batch.reference.add(
                PROTECTION,
                event.account(),
                event.instrumentId(),
                event.quantity(),
                event.windowNs(),
                event.freezeNs(),
                until == 0 ? null : end,
                sequence,
                ReferenceRows.time(time));
        final AuditDetails details = new AuditDetails("MakerProtectionChanged")
                .number("instrumentId", event.instrumentId())
                .amount("quantity", event.quantity())
                .amount("windowNs", event.windowNs())
                .amount("freezeNs", event.freezeNs())
                .amount("frozenUntil", until);
        batch.audit(sequence, time, event.account(), event.origin(), details);
    }
}
