package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.SetApiKeyEncoder;
import io.unidatum.exchange.sbe.order.SetPrincipalEncoder;

/** Builds the commands that several actions share or that are non-trivial to encode. */
public final class AdminRequests {
    private AdminRequests() {}

    public static AdminRequest createAsset(final int assetId, final String name) {
        return commands -> commands.createAsset().assetId(assetId).name(name);
    }

    public static AdminRequest createAccount(final long account, final int feeTier) {
        return commands -> commands.account(account).createAccount().feeTier((short) feeTier);
    }

    public static AdminRequest setApiKey(final ApiKeyView key) {
        return commands -> putKey(commands.account(key.account()).setApiKey(), key);
    }

    /** Builds the long form, whose kept permissions are ignored below encoding version 14. */
    public static AdminRequest changeApiKey(
            final ApiKeyView key, final boolean keepsTrade, final boolean keepsWithdraw) {
        return commands -> putKey(commands.account(key.account()).setApiKeyWithKeptPermissions(), key)
                .keptPermissions()
                .read(true)
                .trade(keepsTrade)
                .withdraw(keepsWithdraw);
    }

    private static SetApiKeyEncoder putKey(final SetApiKeyEncoder command, final ApiKeyView key) {
        command.permissions().clear().read(key.mayRead()).trade(key.mayTrade()).withdraw(key.mayWithdraw());
        return command.apiKeyId(key.apiKeyId())
                .generation(key.generation())
                .enabled(key.enabled() ? BooleanType.TRUE : BooleanType.FALSE)
                .expireTime(key.expireTime())
                .networks(key.networks());
    }

    public static AdminRequest setPrincipal(final byte[] publicKey, final Role role, final boolean enabled) {
        return commands -> {
            final SetPrincipalEncoder command = commands.setPrincipal();
            Hash256.put(command.publicKey(), publicKey);
            command.role(role).enabled(enabled ? BooleanType.TRUE : BooleanType.FALSE);
        };
    }

    public static AdminRequest deposit(
            final long account, final int assetId, final long amount, final byte[] depositId) {
        return AdapterCommands.deposit(account, assetId, amount, depositId, 0)::encode;
    }

    public static AdminRequest adjust(final long account, final int assetId, final long amount, final String reason) {
        return commands -> commands.account(account)
                .adjustBalance()
                .assetId(assetId)
                .amount(amount)
                .reason(reason);
    }

    /** Cancels the orders of an account and its sub-accounts. An instrument id of 0 means all markets. */
    public static AdminRequest cancelFirmsOrders(final long account, final int instrumentId, final Side side) {
        return commands -> commands.account(account)
                .firmMassCancel()
                .instrumentId(instrumentId)
                .side(side);
    }

    /** Builds a command that changes the capacity limits. A value of 0 leaves that limit unchanged. */
    public static AdminRequest setCapacity(final Capacity limits, final String reason) {
        return commands -> limits.encode(commands.setCapacity().reason(reason).limits());
    }

    public static AdminRequest setEncodingVersion(final int version) {
        return commands -> commands.setEncodingVersion().encodingVersion(version);
    }

    public static AdminRequest setConsumer(final String consumer, final boolean enabled, final String reason) {
        return commands -> commands.setConsumer()
                .consumer(consumer)
                .enabled(enabled ? BooleanType.TRUE : BooleanType.FALSE)
                .reason(reason);
    }

    public static AdminRequest acknowledgeJournal(final String consumer, final long sequence, final long position) {
        return commands -> commands.acknowledgeJournal()
                .consumer(consumer)
                .sequence(sequence)
                .position(position);
    }

    public static AdminRequest setRetention(final long marginNs, final int scarceMembers, final String reason) {
        return commands -> commands.setRetention()
                .marginNs(marginNs)
                .scarceMembers((short) scarceMembers)
                .reason(reason);
    }

    /** Blocks an account, and cancels its orders and those of its sub-accounts. */
    public static AdminRequest killSwitch(final long account, final String reason) {
        return commands -> commands.account(account).killSwitch().reason(reason);
    }
}
