package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.ApiKeySettings;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.protocol.AccountNames;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Detail;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Actions on accounts and their keys. */
final class AccountActions {
    private AccountActions() {}

    @Command(name = "create-account", description = "Creates an account.")
    static final class CreateAccount extends AdminAction {
        @Parameters(paramLabel = "ACCOUNT", description = "Account number, 1000 or above. Numbers are never reused")
        private long account;

        @Option(names = "--fee-tier", paramLabel = "TIER", defaultValue = "0", description = "Fee tier")
        private int feeTier;

        @Override
        void run(final OperatorClient client) {
            if (client.isDryRun() && state().account(account) != null) {
                throw exists();
            }
            try {
                applyAndReport(
                        client,
                        AdminRequests.createAccount(account, FeeActions.tier(feeTier)),
                        "Account " + account + " is created in fee tier " + feeTier);
            } catch (final UserError ex) {
                throw Rejects.isCauseOf(RejectReason.ALREADY_EXISTS, ex) ? exists() : ex;
            }
        }

        /** This is an error, so that a script does not continue with an account that may belong to someone else. */
        private UserError exists() {
            return new UserError("rejected, " + RejectReason.ALREADY_EXISTS + ": account " + account
                    + " exists already, and nothing is changed. Unless you have created it before, choose a number "
                    + "that 'exchange admin show accounts' does not list");
        }
    }

    @Command(name = "sub-account", description = "Creates a sub-account of an account, or renames one.")
    static final class SubAccount extends AdminAction {
        @Parameters(index = "0", paramLabel = "ACCOUNT", description = "The firm's master account")
        private long account;

        @Parameters(index = "1", paramLabel = "NAME", description = "Unique within the firm")
        private String name;

        @Option(
                names = "--rename",
                paramLabel = "ACCOUNT",
                description = "The sub-account to rename; default: a new one")
        private long renamed;

        @Override
        void run(final OperatorClient client) {
            if (!AccountNames.isValid(name)) {
                throw new UserError("a sub-account's name is " + AccountNames.RULE);
            }
            final String which = renamed == 0 ? "A new sub-account" : "Sub-account " + renamed;
            beforeChange(client, which + " of account " + account + " is named " + name);
            final CommandResult result = apply(client, commands -> commands.account(account)
                    .setSubAccount()
                    .subAccount(renamed)
                    .name(name));
            out().println("Sub-account " + result.orderId() + " of account " + account + " is named " + name
                    + Echo.sequence(result));
        }
    }

    @Command(
            name = "set-account",
            aliases = "limits",
            description = "Changes an account's status, fee tier and limits. Options that you leave out keep "
                    + "their value.")
    static final class SetAccount extends AdminAction {
        @Parameters(paramLabel = "ACCOUNT", description = "Account number")
        private long account;

        @Option(
                names = "--status",
                paramLabel = "STATUS",
                description = "active, which also reopens a closed account; or blocked, which does what "
                        + "'exchange admin kill-switch' does")
        private Status status;

        @Option(names = "--fee-tier", paramLabel = "TIER", description = "Fee tier")
        private Integer feeTier;

        @Option(
                names = "--max-open-orders",
                paramLabel = "NUMBER",
                description = "Maximum open orders; 0: the exchange's limit")
        private Integer maxOpenOrders;

        @Option(
                names = "--max-orders-per-second",
                paramLabel = "NUMBER",
                description = "Maximum new and amended orders per second; 0: no limit")
        private Integer maxOrdersPerSecond;

        @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = "Reason for the audit log")
        private String reason;

        @Override
        void run(final OperatorClient client) {
            final AccountView now = state().account(account);
            if (now == null) {
                throw new UserError("there is no account " + account + ": see 'exchange admin show accounts'");
            }
            final AccountStatus newStatus = status == null ? now.status() : AccountStatus.valueOf(status.name());
            final short tier = FeeActions.tier(feeTier == null ? now.feeTier() : feeTier);
            // A sub-account is shown with its master's tier, but has none of its own.
            final boolean inherits = now.isSubAccount() && tier == now.feeTier();
            if (now.isSubAccount() && !inherits) {
                throw new UserError("a sub-account has its firm's fee tier: set that of account "
                        + now.master().account());
            }
            final long openOrders = maxOpenOrders == null ? now.maxOpenOrders() : maxOpenOrders;
            final long orderRate = maxOrdersPerSecond == null ? now.maxOrdersPerSecond() : maxOrdersPerSecond;
            final String terms = String.join(
                    ", ",
                    newStatus.name().toLowerCase(Locale.ROOT),
                    "fee tier " + tier,
                    openOrders == 0
                            ? "the exchange's limit of open orders"
                            : "at most " + Plural.of(openOrders, "open order"),
                    orderRate == 0
                            ? "no limit of orders a second"
                            : "at most " + Plural.of(orderRate, "order") + " a second");
            final boolean blocks = status == Status.BLOCKED;
            final boolean needsKillSwitch = blocks && view().encodingVersion() < EncodingVersions.SAFEGUARDS;
            final CommandResult result = applyAndReport(
                    client,
                    commands -> commands.account(account)
                            .setAccount()
                            .status(newStatus)
                            .feeTier(inherits ? 0 : tier)
                            .maxOpenOrders(openOrders)
                            .maxOrdersPerSecond(orderRate)
                            .reason(reason(reason)),
                    "Account " + account + " is changed: " + terms,
                    blocks && client.isDryRun()
                            ? List.of("Its open orders are cancelled, with those of its sub-accounts")
                            : List.of());
            if (blocks) {
                final CommandResult block =
                        needsKillSwitch ? apply(client, AdminRequests.killSwitch(account, reason(reason))) : result;
                out().println(RiskActions.cancelledBy(block));
            }
        }

        private enum Status {
            ACTIVE,
            BLOCKED
        }
    }

    @Command(
            name = "api-key",
            description = {
                "Creates an API key for an account and prints its secret, once.",
                "With --id it changes a key: name all its permissions again. All else about it stays.",
                "The secret is derived from the master secret (API_MASTER_SECRET or its file) and stored nowhere."
            })
    static final class ApiKey extends AdminAction {
        @Mixin
        private ApiKeySettings apiKeys;

        @Parameters(paramLabel = "ACCOUNT", description = "Account that the key acts for")
        private long account;

        @Option(names = "--id", paramLabel = "ID", description = "The key to change; default: a new one")
        private String id;

        @Option(
                names = "--generation",
                paramLabel = "NUMBER",
                description = "Raise it by one for a new secret; the old one stops working")
        private Integer generation;

        @Option(names = "--read-only", description = "The key can read, but not trade")
        private boolean readOnly;

        @Option(names = "--withdraw", description = "The key can also withdraw")
        private boolean withdraw;

        @Option(
                names = "--spend",
                paramLabel = "ASSET=AMOUNT/PERIOD",
                description = "Limits what the key may spend, such as USD=100/day; periods: hour, day (default), week, "
                        + "total. Repeat it for each asset: a limited key can spend no other")
        private List<String> spend = List.of();

        @Option(names = "--spend-freely", description = "Lifts all spending limits of the key")
        private boolean spendFreely;

        @Option(names = "--disable", description = "Disable the key; needs --id")
        private boolean disable;

        @Override
        void run(final OperatorClient client) {
            if (disable && id == null) {
                throw new UserError("give the key to disable with --id: see 'exchange admin show api-keys'");
            }
            final long keyId = id == null ? random() : parse(id);
            final ApiKeyView before = id == null ? null : present(keyId);
            final ApiKeyView key = changed(before == null ? newKey(keyId) : before);
            // Disabling does not need the master secret, so a leaked key can be disabled from a machine that lacks it.
            final String secret = disable ? null : secretOf(key);
            final List<SpendingLimit> limits = limits();
            final String number = id == null ? "" : " " + key.apiKeyId();
            final String verb = disable ? "Disable" : before == null ? "Create" : "Change";
            final String instruction =
                    verb + " API key" + number + " of account " + account + (disable ? "" : ": " + permissions(key));
            final String outcome = (before == null ? "A new API key" : "API key") + number + state(key);
            propose(client, effect(instruction, before, key, limits));
            beforeChange(client, effect(outcome, before, key, limits));
            applyAndReport(client, AdminRequests.setApiKey(key), "API key " + keyId + state(key));
            if (spendFreely) {
                applyAndReport(
                        client,
                        commands -> commands.account(account).setSpendingLimit().apiKeyId(key.apiKeyId()),
                        "It may spend without limit");
            }
            for (final SpendingLimit limit : limits) {
                applyAndReport(
                        client,
                        commands -> limit.encode(commands.account(account), key.apiKeyId()),
                        "It may spend " + limit);
            }
            // The approver of a change must not see a secret that the customer is already using.
            if (!disable && (second() == null || before == null || before.generation() != key.generation())) {
                out().println("X-API-Key: " + key.apiKeyId());
                out().println("secret:    " + secret);
                out().println("Keep the secret safe; it is not shown again.");
            }
        }

        /**
         * Describes the full effect for the approver. The text must be repeatable, so it omits a randomly generated id.
         */
        private String effect(
                final String summary, final ApiKeyView before, final ApiKeyView key, final List<SpendingLimit> limits) {
            final StringJoiner effect = new StringJoiner(". ");
            effect.add(summary);
            if (before != null && !before.enabled() && key.enabled()) {
                effect.add("It is enabled again");
            }
            if (before != null && before.generation() != key.generation()) {
                effect.add("Its secret is replaced by that of generation " + key.generation());
            }
            if (spendFreely || before == null && limits.isEmpty()) {
                effect.add("It may spend without limit");
            }
            limits.forEach(limit -> effect.add("It may spend " + limit));
            return effect.toString();
        }

        private String state(final ApiKeyView key) {
            return " of account " + account + " is " + (disable ? "disabled" : "set: " + permissions(key));
        }

        /**
         * Parses the limits. This runs before the key is created, so that a typo cannot leave an unlimited key behind.
         */
        private List<SpendingLimit> limits() {
            if (spend.isEmpty()) {
                return List.of();
            }
            final ExchangeView view = view();
            if (spendFreely || spend.size() > SpendingLimit.MAX_PER_KEY) {
                throw new UserError(
                        "give either --spend-freely, or --spend for at most " + SpendingLimit.MAX_PER_KEY + " assets");
            }
            if (view.encodingVersion() < EncodingVersions.LISTS_AND_LIMITS) {
                throw new UserError("spending limits need 'exchange admin encoding-version "
                        + EncodingVersions.LISTS_AND_LIMITS + "'");
            }
            return spend.stream().map(text -> limit(text, view)).toList();
        }

        private static SpendingLimit limit(final String text, final ExchangeView view) {
            final String[] parts = text.split("[=/]", 3);
            final SpendingLimit limit;
            try {
                limit = SpendingLimit.parse(
                        parts[0], parts.length > 1 ? parts[1] : "", parts.length > 2 ? parts[2] : null);
            } catch (final IllegalArgumentException ex) {
                throw new UserError("--spend " + text + ": " + ex.getMessage());
            }
            if (view.asset(limit.asset()) == null) {
                throw new UserError("there is no asset " + limit.asset() + ": see 'exchange admin show assets'");
            }
            return limit;
        }

        private ApiKeyView newKey(final long keyId) {
            return new ApiKeyView(keyId, account, 1, true, true, false, true);
        }

        /** Returns the existing key, or null if there is none. */
        private ApiKeyView present(final long keyId) {
            final ApiKeyView present = state().read(StateQuery.account(account, Detail.API_KEYS))
                    .view()
                    .apiKey(keyId);
            if (present == null && disable) {
                throw new UserError("there is no API key " + id + " of account " + account
                        + ": see 'exchange admin show api-keys'");
            }
            return present;
        }

        /** Applies the options to a key. The generation is kept by default, since earlier secrets may have leaked. */
        private ApiKeyView changed(final ApiKeyView key) {
            return new ApiKeyView(
                    key.apiKeyId(),
                    account,
                    generation == null ? key.generation() : generation,
                    key.mayRead(),
                    !readOnly,
                    withdraw,
                    !disable,
                    key.expireTime(),
                    key.networks());
        }

        private String secretOf(final ApiKeyView key) {
            return HexFormat.of()
                    .formatHex(new ApiSecrets(apiKeys.masterSecret(data)).secretOf(key.apiKeyId(), key.generation()));
        }

        private static String permissions(final ApiKeyView key) {
            return "read" + (key.mayTrade() ? ", trade" : "") + (key.mayWithdraw() ? ", withdraw" : "");
        }

        private static long random() {
            return new SecureRandom().nextLong(1, Long.MAX_VALUE);
        }

        private static long parse(final String text) {
            try {
                return Long.parseUnsignedLong(text);
            } catch (final NumberFormatException ex) {
                throw new UserError(text + " is not an API key's id: see 'exchange admin show api-keys'");
            }
        }
    }
}
