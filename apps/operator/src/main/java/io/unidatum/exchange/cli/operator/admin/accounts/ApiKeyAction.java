package io.unidatum.exchange.cli.operator.admin.accounts;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequests;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.settings.ApiKeySettings;
import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Detail;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange admin api-key}: creates, changes or revokes an API key. */
@Command(
        name = "api-key",
        description = {
            "Creates an API key for an account and prints its secret, once. By default, it can read and trade.",
            "With --id it changes a key. Options that you leave out keep their value, but a change to a key that may "
                    + "withdraw must say whether it still may.",
            "The secret is derived from the master secret (API_MASTER_SECRET or its file) and stored nowhere."
        })
public final class ApiKeyAction extends AdminAction {
    public static final String ID = "--id";
    public static final String CREATE = "--create";
    public static final String GENERATION = "--generation";
    public static final String TRADE = "--trade";
    public static final String READ_ONLY = "--read-only";
    public static final String WITHDRAW = "--withdraw";
    public static final String NO_WITHDRAW = "--no-withdraw";
    public static final String DISABLE = "--disable";

    private static final String SEE_KEYS = ": see 'exchange admin show api-keys'";

    @Mixin
    private ApiKeySettings apiKeys;

    @Parameters(paramLabel = "ACCOUNT", description = "Account that the key acts for")
    private long account;

    @Option(names = ID, paramLabel = "ID", description = "The key to change; default: a new one")
    private String id;

    @Option(names = CREATE, description = "Create the key with this --id if it does not exist, as after a restore")
    private boolean mayCreate;

    @Option(
            names = GENERATION,
            paramLabel = "NUMBER",
            description = "Raise it by one for a new secret; the old one never works again")
    private Integer generation;

    @ArgGroup
    private Trading trading;

    @ArgGroup
    private Withdrawing withdrawing;

    @Mixin
    private SpendingOptions spending;

    @Option(names = DISABLE, description = "Revoke the key for good; needs --id")
    private boolean disable;

    static final class Trading {
        @Option(names = TRADE, required = true, description = "The key can trade")
        private boolean isAllowed;

        @Option(
                names = READ_ONLY,
                required = true,
                description = "The key cannot trade, nor withdraw unless you allow that")
        private boolean isForbidden;
    }

    static final class Withdrawing {
        @Option(names = WITHDRAW, required = true, description = "The key can withdraw")
        private boolean isAllowed;

        @Option(names = NO_WITHDRAW, required = true, description = "The key cannot withdraw")
        private boolean isForbidden;
    }

    @Override
    protected Declaration declaration() {
        return new Declaration(OperatorRole.OWNER, Fate.APPLIED_AGAIN, Topic.CUSTOMERS, "Create or change an API key")
                .needsApproval(Declaration.GIVES_ACCESS)
                .about("The secret of a new key is shown once.")
                .field(ID, "Key to change", "Empty: a new key.")
                .field(CREATE, "Create it if it does not exist", "")
                .field(GENERATION, "Generation of the secret")
                .field(TRADE, "Trading", "")
                .field(WITHDRAW, "Withdrawals", "")
                .field(DISABLE, "Revoke the key for good", "")
                .field(
                        SpendingOptions.SPEND,
                        "It may spend at most",
                        "It can then spend no other asset. Empty: no change.")
                .field(SpendingOptions.SPEND_FREELY, "Lift its spending limits", "")
                .none(TRADE, "No change; a new key can trade")
                .none(WITHDRAW, "No change; a new key cannot withdraw");
    }

    @Override
    public void run(final OperatorClient client) {
        if (disable && id == null) {
            throw new UserError("give the key to disable with --id" + SEE_KEYS);
        }
        final long keyId = id == null ? new SecureRandom().nextLong(1, Long.MAX_VALUE) : parse(id);
        final ExchangeView view = id == null
                ? view()
                : state().read(StateQuery.account(account, Detail.API_KEYS)).view();
        final ApiKeyView before = view.apiKey(keyId);
        if (before == null ? id != null && (disable || !mayCreate) : before.account() != account) {
            throw new UserError("there is no API key " + id + " of account " + account + SEE_KEYS);
        }
        if (disable) {
            revoke(client, before);
        } else {
            set(client, before, changed(before, keyId), spending.changes(view, account, keyId));
        }
    }

    /** It does not need the master secret, so a leaked key can be revoked from a machine that lacks it. */
    private void revoke(final OperatorClient client, final ApiKeyView key) {
        final String name = "API key " + key.apiKeyId() + " of account " + account;
        propose(client, "Disable " + name);
        final ApiKeyView revoked = new ApiKeyView(
                key.apiKeyId(),
                account,
                key.generation(),
                key.mayRead(),
                key.mayTrade(),
                key.mayWithdraw(),
                false,
                key.expireTime(),
                key.networks());
        applyAndReport(client, AdminRequests.changeApiKey(revoked, true, true), name + " is disabled");
    }

    /** The limits are parsed before the key is created, so that a typo cannot leave an unlimited key behind. */
    private void set(
            final OperatorClient client,
            final ApiKeyView before,
            final ApiKeyView key,
            final List<SpendingOptions.Change> limits) {
        final byte[] secret = new ApiSecrets(apiKeys.masterSecret(data)).secretOf(key.apiKeyId(), key.generation());
        // The approver's text must be repeatable, so it omits a random id.
        final String name = "API key" + (id == null ? "" : " " + key.apiKeyId()) + " of account " + account;
        final String details = permissions(key) + furtherEffects(before, key, limits);
        propose(client, (before == null ? "Create " : "Change ") + name + ": " + details);
        beforeChange(client, (before == null ? "A new " : "") + name + " is set: " + details);

        applyAndReport(
                client,
                // Saying that a key still may withdraw must not undo another operator's concurrent removal.
                before == null
                        ? AdminRequests.setApiKey(key)
                        : AdminRequests.changeApiKey(key, trading == null, keepsWithdrawing(before, key)),
                "API key " + key.apiKeyId() + " of account " + account + " is set: " + permissions(key));
        limits.forEach(limit -> applyAndReport(client, limit.request(), limit.effect()));
        // The approver of a change must not see a secret that the customer is already using.
        if (second() == null || before == null || before.generation() != key.generation()) {
            out().println("X-API-Key: " + key.apiKeyId());
            out().println("secret:    " + HexFormat.of().formatHex(secret));
            out().println("Keep the secret safe; it is not shown again.");
        }
    }

    /** Applies the options to a key, or to the defaults of a new one if {@code before} is null. */
    private ApiKeyView changed(final ApiKeyView before, final long keyId) {
        final ApiKeyView key = before == null ? new ApiKeyView(keyId, account, 1, true, true, false, true) : before;
        if (generation != null && generation < 0) {
            throw new UserError("--generation must not be negative");
        }
        if (!key.enabled()) {
            throw new UserError("API key " + id + " is revoked, which is final: create a new key");
        }
        if (before != null && generation != null && generation < before.generation()) {
            throw new UserError("API key " + id + " has generation " + before.generation()
                    + ", and its earlier secrets never work again: give a higher one");
        }
        if (key.mayWithdraw() && !namesWithdrawing()) {
            throw new UserError("API key " + id + " may withdraw: add --withdraw if it still may, or --no-withdraw");
        }
        return new ApiKeyView(
                keyId,
                account,
                generation == null ? key.generation() : generation,
                key.mayRead(),
                trading == null ? key.mayTrade() : trading.isAllowed,
                withdrawing != null && withdrawing.isAllowed,
                true,
                key.expireTime(),
                key.networks());
    }

    private boolean namesWithdrawing() {
        return withdrawing != null || trading != null && trading.isForbidden;
    }

    private boolean keepsWithdrawing(final ApiKeyView before, final ApiKeyView key) {
        return !namesWithdrawing() || before.mayWithdraw() && key.mayWithdraw();
    }

    private String furtherEffects(
            final ApiKeyView before, final ApiKeyView key, final List<SpendingOptions.Change> limits) {
        final StringBuilder effects = new StringBuilder();
        if (before != null && !before.mayWithdraw() && key.mayWithdraw()) {
            effects.append(". It gains the permission to withdraw");
        }
        if (before != null && before.generation() != key.generation()) {
            effects.append(". Its secret is replaced by that of generation ").append(key.generation());
        }
        if (before == null && spending.isEmpty()) {
            effects.append(". It may spend without limit");
        }
        limits.forEach(limit -> effects.append(". ").append(limit.effect()));
        return effects.toString();
    }

    private static String permissions(final ApiKeyView key) {
        return "read" + (key.mayTrade() ? ", trade" : "") + (key.mayWithdraw() ? ", withdraw" : "");
    }

    private static long parse(final String text) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (final NumberFormatException ex) {
            throw new UserError(text + " is not an API key's id" + SEE_KEYS);
        }
    }
}
