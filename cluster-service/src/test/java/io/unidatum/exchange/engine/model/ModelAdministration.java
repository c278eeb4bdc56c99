package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.Hash256Decoder;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.CreateAccountDecoder;
import io.unidatum.exchange.sbe.order.CreateAssetDecoder;
import io.unidatum.exchange.sbe.order.CreateInstrumentDecoder;
import io.unidatum.exchange.sbe.order.GenesisDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetEncodingVersionDecoder;
import io.unidatum.exchange.sbe.order.SetFeeTierDecoder;
import io.unidatum.exchange.sbe.order.SetPrincipalDecoder;

/** Models the set-up commands. Histories send only valid ones; their rejections are tested separately. */
final class ModelAdministration {

    private static final int NEWEST_ENCODING = 14;

    private final ModelExchange exchange;
    private final ModelState state;

    ModelAdministration(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    void onGenesis(final ModelCommand command) {
        final GenesisDecoder d = command.read(new GenesisDecoder());
        Rejected.when(state.initialised, RejectReason.ALREADY_INITIALISED);
        state.initialised = true;
        state.clusterName = d.clusterName();
        state.roles.put(key(d.operatorKey()), Role.OPERATOR);
        exchange.adminEvents.genesis(key(d.operatorKey()));
        state.feeTiers.put(0, new int[] {d.makerRate(), d.takerRate()});
        exchange.adminEvents.feeTier(0);
        for (long id = 1; id <= 3; id++) {
            create(id, 0);
        }
    }

    void onSetPrincipal(final ModelCommand command) {
        final SetPrincipalDecoder d = command.read(new SetPrincipalDecoder());
        state.roles.put(key(d.publicKey()), d.enabled() == BooleanType.TRUE ? d.role() : null);
        exchange.adminEvents.principal(key(d.publicKey()), d.role(), d.enabled() == BooleanType.TRUE);
    }

    void onCreateAsset(final ModelCommand command) {
        final CreateAssetDecoder d = command.read(new CreateAssetDecoder());
        state.assets.put(d.assetId(), d.name());
        exchange.adminEvents.asset(d.assetId());
        exchange.assets.onCreated(command, d);
    }

    void onCreateInstrument(final ModelCommand command) {
        final CreateInstrumentDecoder d = command.read(new CreateInstrumentDecoder());
        final ModelInstrument instrument = new ModelInstrument(
                d.instrumentId(), d.symbol(), d.baseAsset(), d.quoteAsset(), d.tickSize(), d.lotSize());
        instrument.maxQuantity = d.maxOrderQuantity();
        instrument.band = d.protectionBand();
        state.instruments.put(instrument.id, instrument);
        exchange.adminEvents.instrument(instrument);
        exchange.listings.onCreated(instrument, command, d);
    }

    void onCreateAccount(final ModelCommand command) {
        final CreateAccountDecoder d = command.read(new CreateAccountDecoder());
        Rejected.when(command.account < 1000, RejectReason.RESERVED_ACCOUNT);
        Rejected.when(!state.feeTiers.containsKey((int) d.feeTier()), RejectReason.UNKNOWN_FEE_TIER);
        Rejected.when(state.accounts.containsKey(command.account), RejectReason.ALREADY_EXISTS);
        exchange.capacity.check(Resource.ACCOUNTS, null, 1);
        create(command.account, d.feeTier());
    }

    private void create(final long id, final int feeTier) {
        final ModelAccount account = new ModelAccount(id);
        account.feeTier = feeTier;
        state.accounts.put(id, account);
        exchange.adminEvents.account(account, "");
    }

    void onSetFeeTier(final ModelCommand command) {
        final SetFeeTierDecoder d = command.read(new SetFeeTierDecoder());
        Rejected.when(d.feeTier() == SetFeeTierDecoder.feeTierNullValue(), RejectReason.MALFORMED);
        exchange.fees.checkRates(d.makerRate(), d.takerRate());
        state.feeTiers.put((int) d.feeTier(), new int[] {d.makerRate(), d.takerRate()});
        exchange.adminEvents.feeTier(d.feeTier());
    }

    void onSetEncodingVersion(final ModelCommand command) {
        final int version = command.read(new SetEncodingVersionDecoder()).encodingVersion();
        Rejected.when(version < state.encodingVersion || version > NEWEST_ENCODING, RejectReason.UNSUPPORTED_VERSION);
        if (state.encodingVersion < 14 && version >= 14) {
            state.accounts.values().stream().filter(account -> account.blocked).forEach(exchange.cancels::onBlocked);
            state.instruments.values().forEach(instrument -> instrument.reference = instrument.lastPrice);
        }
        state.encodingVersion = version;
        exchange.adminEvents.version();
    }

    private static PrincipalKey key(final Hash256Decoder decoder) {
        return new PrincipalKey(decoder.w0(), decoder.w1(), decoder.w2(), decoder.w3());
    }
}
