package io.unidatum.exchange.cli.operator.recovery;

import static io.unidatum.exchange.cli.operator.admin.action.Invocation.option;

import io.unidatum.exchange.cli.operator.admin.accounts.ApiKeyAction;
import io.unidatum.exchange.cli.operator.admin.accounts.CloseAccountAction;
import io.unidatum.exchange.cli.operator.admin.accounts.RiskActions;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequests;
import io.unidatum.exchange.cli.operator.admin.action.Invocation;
import io.unidatum.exchange.cli.operator.admin.cluster.ClusterActions;
import io.unidatum.exchange.cli.operator.recovery.losses.CustomerKeys;
import io.unidatum.exchange.cli.operator.recovery.losses.RecordedChange;
import io.unidatum.exchange.cli.operator.recovery.losses.RestoredLedger;
import io.unidatum.exchange.cli.operator.recovery.losses.RestoredTerms;
import io.unidatum.exchange.protocol.Actors;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.IpNetworks;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.SetApiKeyEncoder;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Applies again the lost changes that took a permission away. It never grants one, because the change may be a thief's.
 * Each step first looks at the restored ledger, so that it can be repeated, and overrules no later decision.
 *
 * @param ownKey the public key of the restoring operator, in hex.
 */
record Revocations(RestoredLedger ledger, RepairSender sender, String ownKey) {
    static final String REASON = "applied again after a restore";

    /** Applies the {@link Restrictions}, revokes API keys and roles, and blocks accounts. */
    void revoke(final List<RecordedChange> changes) throws SQLException {
        // The command for an account's limits repeats its restored status, so it must precede a block.
        new Restrictions(ledger, sender, this, changes).apply();
        for (final RecordedChange change : changes) {
            if (change.is(RecordedChange.ACCOUNT)) {
                if (lacksStatus(change, AccountStatus.BLOCKED)) {
                    blockAgain(change);
                }
            } else if (change.is(RecordedChange.API_KEY) || change.is(RecordedChange.PRINCIPAL)) {
                ledger.latestLike(change)
                        .filter(restored -> restored.time().isBefore(change.time()))
                        .ifPresent(restored -> restrict(restored, change));
            }
        }
    }

    /** Closes accounts. Open withdrawals prevent that, so those that were paid must have been ended. */
    void close(final List<RecordedChange> changes) throws SQLException {
        for (final RecordedChange change : changes) {
            final long account = change.account();
            if (change.is(RecordedChange.ACCOUNT)
                    && account < ReservedAccounts.FIRST_SUB_ACCOUNT
                    && lacksStatus(change, AccountStatus.CLOSED)) {
                final boolean isClosed = sender.send(
                        "Account " + account + " is closed again",
                        Invocation.of(CloseAccountAction.class, account),
                        AdminRequests.cancelFirmsOrders(account, 0, Side.NULL_VAL),
                        commands -> commands.account(account).closeAccount().reason(REASON));
                if (!isClosed) {
                    block(account);
                }
            }
        }
    }

    /** Blocks an account, which cancels its orders. */
    void block(final long account) {
        sender.send(
                "Account " + account + " is blocked, and its orders are cancelled",
                Invocation.of(RiskActions.KillSwitch.class, account),
                AdminRequests.killSwitch(account, REASON));
    }

    /** A block of a firm's back end stays one that the back end can lift. */
    private void blockAgain(final RecordedChange lost) {
        final long account = lost.account();
        final AdminRequest ofBackEnd = commands -> commands.account(account)
                .actor(Actors.BACK_END)
                .setBackEndBlock()
                .reason(REASON);
        if (!lost.isByBackEnd()
                || sender.attempt("Account " + account + " has its back end's block again", ofBackEnd)
                        .isPresent()) {
            block(account);
        }
    }

    /** Revokes a key that its owner's list lacks. */
    void revoke(final CustomerKeys.Key key) {
        set(key, false, 0, "");
    }

    /** Returns the command that revokes a key, given its last change. */
    static AdminRequest revocation(final RecordedChange key) {
        return request(keyOf(key, (int) key.number("permissions")), false, 0, "");
    }

    private boolean lacksStatus(final RecordedChange account, final AccountStatus status) throws SQLException {
        return account.text("status").equals(status.name())
                && ledger.hasAccount(account.account())
                && !ledger.hasHadStatus(account);
    }

    private void restrict(final RecordedChange restored, final RecordedChange lost) {
        if (lost.is(RecordedChange.API_KEY)) {
            restrictKey(restored, lost);
        } else {
            restrictPrincipal(restored, lost);
        }
    }

    private void restrictKey(final RecordedChange restored, final RecordedChange lost) {
        final Optional<String> networks = IpNetworks.intersection(restored.text("networks"), lost.text("networks"))
                .filter(text -> text.length() <= SetApiKeyEncoder.networksLength());
        final long expireTime = RestoredTerms.lowerLimit(restored.number("expireTime"), lost.number("expireTime"));
        // A new generation has replaced the secret, so the restored secret was revoked.
        final boolean isEnabled = restored.flag("enabled")
                && lost.flag("enabled")
                && networks.isPresent()
                && lost.number("generation") == restored.number("generation");
        final int permissions = (int) (restored.number("permissions") & lost.number("permissions"));
        // A disabled key without permissions tells the accounts service to erase the owner of a closed account.
        final boolean hasFewerPermissions =
                permissions != restored.number("permissions") && (isEnabled || permissions == 0);
        final boolean hasStricterTerms = isEnabled
                && (expireTime != restored.number("expireTime")
                        || !networks.get().equals(restored.text("networks")));
        if (isEnabled != restored.flag("enabled") || hasFewerPermissions || hasStricterTerms) {
            set(keyOf(restored, permissions), isEnabled, expireTime, networks.orElse(restored.text("networks")));
        }
    }

    private static CustomerKeys.Key keyOf(final RecordedChange key, final int permissions) {
        return new CustomerKeys.Key(key.number("apiKeyId"), key.account(), key.number("generation"), permissions);
    }

    private void set(
            final CustomerKeys.Key key, final boolean isEnabled, final long expireTime, final String networks) {
        sender.send(
                "API key " + key.id() + " of account " + key.account() + " is "
                        + (isEnabled ? "restricted again" : "revoked"),
                Invocation.of(
                        ApiKeyAction.class,
                        key.account(),
                        option(ApiKeyAction.ID, Long.toString(key.id())),
                        ApiKeyAction.DISABLE),
                request(key, isEnabled, expireTime, networks));
    }

    private static AdminRequest request(
            final CustomerKeys.Key key, final boolean isEnabled, final long expireTime, final String networks) {
        return commands -> commands.account(key.account())
                .setApiKey()
                .apiKeyId(key.id())
                .generation(key.generation())
                .enabled(isEnabled ? BooleanType.TRUE : BooleanType.FALSE)
                .expireTime(expireTime)
                .networks(networks)
                .permissions()
                .clear()
                .read((key.permissions() & RecordedChange.MAY_READ) != 0)
                .trade((key.permissions() & RecordedChange.MAY_TRADE) != 0)
                .withdraw((key.permissions() & RecordedChange.MAY_WITHDRAW) != 0);
    }

    private void restrictPrincipal(final RecordedChange restored, final RecordedChange lost) {
        final String key = restored.text("publicKey");
        final String role = restored.text("role");
        if (!restored.flag("enabled")
                || lost.flag("enabled") && lost.text("role").equals(role)) {
            return;
        }
        final String command = Invocation.of(
                ClusterActions.Principal.class, role.toLowerCase(Locale.ROOT), key, ClusterActions.Principal.DISABLE);
        if (key.equals(ownKey)) {
            sender.report("Your own key stays enabled, although it had lost its role. To disable it: " + command);
        } else {
            sender.send(
                    "Key " + key + " has lost the role " + role.toLowerCase(Locale.ROOT) + " again",
                    command,
                    AdminRequests.setPrincipal(HexFormat.of().parseHex(key), Role.valueOf(role), false));
        }
    }
}
