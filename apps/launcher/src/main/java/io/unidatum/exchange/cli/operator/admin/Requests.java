package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.operator.settlement.LastIds;
import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.SetApiKeyEncoder;
import io.unidatum.exchange.sbe.order.SetPrincipalEncoder;

/** Builds the commands that several actions share or that are non-trivial to encode. */
final class Requests {
    private Requests() {}

    static Request createAsset(final int assetId, final String name) {
        return commands -> commands.createAsset().assetId(assetId).name(name);
    }

    static Request createInstrument(final InstrumentTerms terms) {
        return commands -> commands.createInstrument()
                .instrumentId(terms.instrumentId())
                .symbol(terms.symbol())
                .baseAsset(terms.baseAsset())
                .quoteAsset(terms.quoteAsset())
                .tickSize(terms.tickSize())
                .lotSize(terms.lotSize())
                .maxOrderQuantity(terms.maxOrderQuantity())
                .protectionBand(terms.protectionBand());
    }

    static Request createAccount(final long account, final int feeTier) {
        return commands -> commands.account(account).createAccount().feeTier((short) feeTier);
    }

    static Request setApiKey(final ApiKeyView key) {
        return commands -> {
            final SetApiKeyEncoder command = commands.account(key.account()).setApiKey();
            command.apiKeyId(key.apiKeyId())
                    .generation(key.generation())
                    .enabled(key.enabled() ? BooleanType.TRUE : BooleanType.FALSE)
                    .expireTime(key.expireTime())
                    .networks(key.networks());
            command.permissions()
                    .clear()
                    .read(key.mayRead())
                    .trade(key.mayTrade())
                    .withdraw(key.mayWithdraw());
        };
    }

    static Request setPrincipal(final byte[] publicKey, final Role role, final boolean enabled) {
        return commands -> {
            final SetPrincipalEncoder command = commands.setPrincipal();
            Hash256.put(command.publicKey(), publicKey);
            command.role(role).enabled(enabled ? BooleanType.TRUE : BooleanType.FALSE);
        };
    }

    static Request deposit(final long account, final int assetId, final long amount, final byte[] depositId) {
        return AdapterCommands.deposit(account, assetId, amount, depositId, 0)::encode;
    }

    static Request adjust(final long account, final int assetId, final long amount, final String reason) {
        return commands -> commands.account(account)
                .adjustBalance()
                .assetId(assetId)
                .amount(amount)
                .reason(reason);
    }

    static Request raiseIds(final LastIds last) {
        return commands -> commands.raiseIds()
                .lastOrderId(last.order())
                .lastTradeId(last.trade())
                .lastWithdrawalId(last.withdrawal());
    }

    /** Builds a command that changes the capacity limits. A value of 0 leaves that limit unchanged. */
    static Request setCapacity(final Capacity limits, final String reason) {
        return commands -> limits.encode(commands.setCapacity().reason(reason).limits());
    }

    static Request setEncodingVersion(final int version) {
        return commands -> commands.setEncodingVersion().encodingVersion(version);
    }

    static Request setConsumer(final String consumer, final boolean enabled, final String reason) {
        return commands -> commands.setConsumer()
                .consumer(consumer)
                .enabled(enabled ? BooleanType.TRUE : BooleanType.FALSE)
                .reason(reason);
    }

    static Request setRetention(final long marginNs, final int scarceMembers, final String reason) {
        return commands -> commands.setRetention()
                .marginNs(marginNs)
                .scarceMembers((short) scarceMembers)
                .reason(reason);
    }
}
