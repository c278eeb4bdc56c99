package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.Permissions;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AccountEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.accounts.ApiKeys;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.KeyOwner;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetApiKeyDecoder;

/** Handles SetApiKey, which creates, changes or revokes an API key. */
public final class SetApiKeyHandler implements CommandHandler {
    private final SetApiKeyDecoder decoder = new SetApiKeyDecoder();
    private final ExchangeState state;
    private final AccountEvents events;
    private final SetSpendingLimitHandler limits;

    public SetApiKeyHandler(
            final ExchangeState state, final AccountEvents events, final SetSpendingLimitHandler limits) {
        this.state = state;
        this.events = events;
        this.limits = limits;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int account = state.accounts.customerOf(command);
        if (account == NO_ACCOUNT) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        if (decoder.apiKeyId() <= 0 || decoder.generation() == SetApiKeyDecoder.generationNullValue()) {
            return RejectReason.MALFORMED;
        }
        final int permissions = decoder.permissions().getRaw();
        final BooleanType enabled = decoder.enabled();
        if ((permissions & ~Permissions.KNOWN) != 0 || enabled != BooleanType.TRUE && enabled != BooleanType.FALSE) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        if ((permissions & Permissions.WITHDRAW) != 0 && !state.hasWithdrawals()) {
            return RejectReason.UNSUPPORTED;
        }
        final boolean hasTerms = command.blockLength() >= SetApiKeyDecoder.keptPermissionsEncodingOffset();
        final long expireTime = hasTerms ? decoder.expireTime() : 0;
        final FixedText networks = hasTerms
                ? new FixedText().read(decoder.buffer(), decoder.offset() + SetApiKeyDecoder.networksEncodingOffset())
                : FixedText.EMPTY;
        if (expireTime < 0 || !networks.isPrintable()) {
            return RejectReason.MALFORMED;
        }
        if ((expireTime != 0 || !networks.isEmpty()) && !state.hasApiKeyTerms()) {
            return RejectReason.UNSUPPORTED;
        }
        final ApiKeys.ApiKey before = state.apiKeys.get(decoder.apiKeyId());
        if (before != null && before.account() != state.accounts.id(account)) {
            return RejectReason.ALREADY_EXISTS;
        }
        final boolean enables = enabled == BooleanType.TRUE;
        if (enables && revives(before, command.role())) {
            return RejectReason.API_KEY_REVOKED;
        }
        final RejectReason room =
                before == null ? state.capacity.checkOne(Resource.API_KEYS, account, command) : RejectReason.NONE;
        if (room != RejectReason.NONE) {
            return room;
        }
        final ApiKeys.ApiKey key = new ApiKeys.ApiKey(
                decoder.apiKeyId(),
                state.accounts.id(account),
                generationOf(before),
                permissionsOf(before, command),
                enables,
                expireTime,
                networks,
                ownerOf(before, command.role(), enables));
        state.apiKeys.set(account, key);
        events.apiKeyChanged(account, key);
        if (state.spendingLimits.countOf(key.id()) != 0
                && before.generation() != key.generation()
                && command.role() == Role.ACCOUNTS) {
            // The accounts service reuses the id of a retired key for a new one, which must not inherit its limits. An
            // operator's secret rotation keeps them.
            limits.lift(account, key.id());
        }
        return RejectReason.NONE;
    }

    /** Whether enabling a key would bring back a secret that has ended. The accounts service reuses revoked ids. */
    private boolean revives(final ApiKeys.ApiKey before, final Role sender) {
        if (before == null || !state.hasFinalRevocations()) {
            return false;
        }
        if (before.enabled()) {
            return decoder.generation() < before.generation();
        }
        return sender != Role.ACCOUNTS || decoder.generation() <= before.generation();
    }

    /** A revocation succeeds even if its sender knows only an earlier generation. */
    private long generationOf(final ApiKeys.ApiKey before) {
        return before != null && state.hasFinalRevocations()
                ? Math.max(before.generation(), decoder.generation())
                : decoder.generation();
    }

    private int permissionsOf(final ApiKeys.ApiKey before, final Command command) {
        final int given = decoder.permissions().getRaw();
        if (before == null
                || !state.keepsOmittedSettings()
                || !command.hasFieldsOf(
                        SetApiKeyDecoder.keptPermissionsSinceVersion(), SetApiKeyDecoder.BLOCK_LENGTH)) {
            return given;
        }
        final int kept = decoder.keptPermissions().getRaw();
        return given & ~kept | before.permissions() & kept;
    }

    /** An operator's change keeps the owner. The accounts service enables only its own keys, but may revoke any. */
    private KeyOwner ownerOf(final ApiKeys.ApiKey before, final Role sender, final boolean enables) {
        if (!state.recordsKeyOwners()) {
            return null;
        }
        if (sender == Role.ACCOUNTS && (before == null || enables)) {
            return KeyOwner.CUSTOMER;
        }
        return before == null ? KeyOwner.OPERATOR : before.owner();
    }
}
