package io.unidatum.exchange.ledger.events;

import io.unidatum.exchange.ledger.rows.AuditDetails;
import io.unidatum.exchange.ledger.rows.ReferenceRows;
import io.unidatum.exchange.ledger.rows.StartPoint;
import io.unidatum.exchange.protocol.Actors;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.KeyOwner;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.event.AccountChangedDecoder;
import io.unidatum.exchange.sbe.event.ApiKeyChangedDecoder;
import io.unidatum.exchange.sbe.event.AssetCreatedDecoder;
import io.unidatum.exchange.sbe.event.CapacityChangedDecoder;
import io.unidatum.exchange.sbe.event.EncodingVersionChangedDecoder;
import io.unidatum.exchange.sbe.event.FeeTierChangedDecoder;
import io.unidatum.exchange.sbe.event.GenesisAppliedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentCreatedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentStatusChangedDecoder;
import io.unidatum.exchange.sbe.event.PrincipalChangedDecoder;
import io.unidatum.exchange.sbe.event.StateHashRecordedDecoder;
import java.time.OffsetDateTime;
import java.util.HexFormat;

/** Translates administrative events into reference data and audit rows. Not thread safe. */
final class AdminTranslator extends Translator {
    private static final String ASSET = "INSERT INTO assets (asset_id, name, sequence, created_at) VALUES (?, ?, ?, ?)";
    private static final String INSTRUMENT = """
        INSERT INTO instruments (instrument_id, symbol, base_asset, quote_asset, tick_size, lot_size,
          max_order_quantity, protection_band, status, sequence, created_at, updated_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        """;
    private static final String INSTRUMENT_STATUS =
            "UPDATE instruments SET status = ?, status_until = ?, sequence = ?, updated_at = ? WHERE instrument_id = ?";
    private static final String ACCOUNT = """
        INSERT INTO accounts (account_id, status, fee_tier, max_open_orders, max_orders_per_second, sequence,
          created_at, updated_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?)
        ON CONFLICT (account_id) DO UPDATE SET
          status = excluded.status, fee_tier = excluded.fee_tier, max_open_orders = excluded.max_open_orders,
          max_orders_per_second = excluded.max_orders_per_second, sequence = excluded.sequence,
          updated_at = excluded.updated_at,
          closed_at = CASE excluded.status WHEN 3 THEN coalesce(accounts.closed_at, excluded.updated_at) END,
          closed_sequence = CASE excluded.status WHEN 3 THEN coalesce(accounts.closed_sequence, excluded.sequence) END
        """;
    private static final String FEE_TIER = """
        INSERT INTO fee_tiers (fee_tier, maker_rate, taker_rate, sequence, updated_at) VALUES (?, ?, ?, ?, ?)
        ON CONFLICT (fee_tier) DO UPDATE SET
          maker_rate = excluded.maker_rate, taker_rate = excluded.taker_rate, sequence = excluded.sequence,
          updated_at = excluded.updated_at
        """;
    private static final String API_KEY = """
        INSERT INTO api_keys (api_key_id, account_id, generation, permissions, enabled, sequence, updated_at, owner)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?::text)
        ON CONFLICT (api_key_id) DO UPDATE SET
          account_id = excluded.account_id, generation = excluded.generation, permissions = excluded.permissions,
          enabled = excluded.enabled, sequence = excluded.sequence, updated_at = excluded.updated_at,
          owner = coalesce(excluded.owner, api_keys.owner)
        """;
    private static final String PRINCIPAL = """
        INSERT INTO principals (public_key, role, enabled, sequence, updated_at) VALUES (?, ?, ?, ?, ?)
        ON CONFLICT (public_key) DO UPDATE SET
          role = excluded.role, enabled = excluded.enabled, sequence = excluded.sequence,
          updated_at = excluded.updated_at
        """;

    private final InstrumentAssets instruments;
    private final DecMovements dec;

    /** Creates a translator that registers new instruments in {@code instruments}. */
    AdminTranslator(final InstrumentAssets instruments, final DecMovements dec) {
        this.instruments = instruments;
        this.dec = dec;
    }

    @Override
    public void onGenesisApplied(final GenesisAppliedDecoder event) {
        final byte[] key = Hash256.bytes(event.operatorKey());
        batch.reference.add(PRINCIPAL, key, Role.OPERATOR.value(), true, sequence, ReferenceRows.time(time));
        final AuditDetails details = new AuditDetails("GenesisApplied")
                .text("operatorKey", hex(key))
                .text("clusterName", event.clusterName());
        batch.audit(sequence, time, null, event.origin(), details);
    }

    @Override
    public void onAssetCreated(final AssetCreatedDecoder event) {
        batch.reference.add(ASSET, event.assetId(), event.name(), sequence, ReferenceRows.time(time));
        final AuditDetails details = new AuditDetails("AssetCreated")
                .number("assetId", event.assetId())
                .text("name", event.name());
        batch.audit(sequence, time, null, event.origin(), details);
        dec.onAsset(event);
    }

    @Override
    public void onInstrumentCreated(final InstrumentCreatedDecoder event) {
        final long id = event.instrumentId();
        final OffsetDateTime at = ReferenceRows.time(time);
        instruments.put(id, new StartPoint.Assets(event.baseAsset(), event.quoteAsset()));
        batch.reference.add(
                INSTRUMENT,
                id,
                event.symbol(),
                event.baseAsset(),
                event.quoteAsset(),
                event.tickSize(),
                event.lotSize(),
                event.maxOrderQuantity(),
                event.protectionBand(),
                InstrumentStatus.OPEN.value(),
                sequence,
                at,
                at);
        final AuditDetails details = new AuditDetails("InstrumentCreated")
                .number("instrumentId", id)
                .text("symbol", event.symbol())
                .number("baseAsset", event.baseAsset())
                .number("quoteAsset", event.quoteAsset())
                .amount("tickSize", event.tickSize())
                .amount("lotSize", event.lotSize())
                .amount("maxOrderQuantity", event.maxOrderQuantity())
                .number("protectionBand", event.protectionBand());
        batch.audit(sequence, time, null, event.origin(), details);
    }

    @Override
    public void onInstrumentStatusChanged(final InstrumentStatusChangedDecoder event) {
        final long until = event.until();
        final boolean isTimed = until != InstrumentStatusChangedDecoder.untilNullValue();
        batch.reference.add(
                INSTRUMENT_STATUS,
                event.statusRaw(),
                isTimed ? ReferenceRows.time(until) : null,
                sequence,
                ReferenceRows.time(time),
                event.instrumentId());
        final AuditDetails details = new AuditDetails("InstrumentStatusChanged")
                .number("instrumentId", event.instrumentId())
                .text("status", event.status().name())
                .text("reason", event.reason());
        if (isTimed) {
            details.amount("until", until);
        }
        batch.audit(sequence, time, null, event.origin(), details);
    }

    @Override
    public void onAccountChanged(final AccountChangedDecoder event) {
        final OffsetDateTime at = ReferenceRows.time(time);
        batch.reference.add(
                ACCOUNT,
                event.account(),
                event.statusRaw(),
                event.feeTier(),
                event.maxOpenOrders(),
                event.maxOrdersPerSecond(),
                sequence,
                at,
                at);
        final AuditDetails details = new AuditDetails("AccountChanged")
                .text("status", event.status().name())
                .number("feeTier", event.feeTier())
                .number("maxOpenOrders", event.maxOpenOrders())
                .number("maxOrdersPerSecond", event.maxOrdersPerSecond())
                .text("reason", event.reason());
        if (event.origin().actor() == Actors.BACK_END) {
            details.flag("byBackEnd", true);
        }
        batch.audit(sequence, time, event.account(), event.origin(), details);
    }

    @Override
    public void onFeeTierChanged(final FeeTierChangedDecoder event) {
        batch.reference.add(
                FEE_TIER, event.feeTier(), event.makerRate(), event.takerRate(), sequence, ReferenceRows.time(time));
        final AuditDetails details = new AuditDetails("FeeTierChanged")
                .number("feeTier", event.feeTier())
                .number("makerRate", event.makerRate())
                .number("takerRate", event.takerRate());
        batch.audit(sequence, time, null, event.origin(), details);
    }

    @Override
    public void onApiKeyChanged(final ApiKeyChangedDecoder event) {
        final boolean enabled = event.enabled() == BooleanType.TRUE;
        final String owner =
                event.owner() == KeyOwner.NULL_VAL ? null : event.owner().name();
        batch.reference.add(
                API_KEY,
                event.apiKeyId(),
                event.account(),
                event.generation(),
                event.permissions().getRaw(),
                enabled,
                sequence,
                ReferenceRows.time(time),
                owner);
        final AuditDetails details = new AuditDetails("ApiKeyChanged")
                .amount("apiKeyId", event.apiKeyId())
                .number("generation", event.generation())
                .number("permissions", event.permissions().getRaw())
                .flag("enabled", enabled);
        if (event.expireTime() > 0) {
            details.amount("expireTime", event.expireTime());
        }
        if (!event.networks().isEmpty()) {
            details.text("networks", event.networks());
        }
        if (owner != null) {
            details.text("owner", owner);
        }
        batch.audit(sequence, time, event.account(), event.origin(), details);
    }

    @Override
    public void onPrincipalChanged(final PrincipalChangedDecoder event) {
        final byte[] key = Hash256.bytes(event.publicKey());
        final boolean enabled = event.enabled() == BooleanType.TRUE;
        batch.reference.add(PRINCIPAL, key, event.roleRaw(), enabled, sequence, ReferenceRows.time(time));
        final AuditDetails details = new AuditDetails("PrincipalChanged")
                .text("publicKey", hex(key))
                .text("role", event.role().name())
                .flag("enabled", enabled);
        batch.audit(sequence, time, null, event.origin(), details);
    }

    @Override
    public void onEncodingVersionChanged(final EncodingVersionChangedDecoder event) {
        final AuditDetails details =
                new AuditDetails("EncodingVersionChanged").number("encodingVersion", event.encodingVersion());
        batch.audit(sequence, time, null, event.origin(), details);
    }

    @Override
    public void onCapacityChanged(final CapacityChangedDecoder event) {
        final Capacity limits = Capacity.decode(event.limits());
        final AuditDetails details = new AuditDetails("CapacityChanged");
        for (final Resource resource : Resource.values()) {
            details.number(resource.label(), limits.get(resource));
        }
        batch.audit(sequence, time, null, event.origin(), details.text("reason", event.reason()));
    }

    @Override
    public void onStateHashRecorded(final StateHashRecordedDecoder event) {
        batch.stateHashes
                .row()
                .putLong(sequence)
                .putLong(event.stateHash())
                .putInt(event.algorithm())
                .putTime(time);
        final AuditDetails details = new AuditDetails("StateHashRecorded")
                .amount("stateHash", event.stateHash())
                .number("algorithm", event.algorithm());
        batch.audit(sequence, time, null, event.origin(), details);
    }

    private static String hex(final byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }
}
