package io.unidatum.exchange.cli.operator.recovery.losses;

import static io.unidatum.exchange.cli.operator.admin.action.Invocation.END_OF_OPTIONS;
import static io.unidatum.exchange.cli.operator.admin.action.Invocation.option;
import static io.unidatum.exchange.cli.operator.admin.action.Invocation.optional;

import io.unidatum.exchange.cli.bank.PaymentId;
import io.unidatum.exchange.cli.operator.admin.accounts.AccountActions;
import io.unidatum.exchange.cli.operator.admin.accounts.ApiKeyAction;
import io.unidatum.exchange.cli.operator.admin.accounts.FeeActions;
import io.unidatum.exchange.cli.operator.admin.accounts.PeopleActions;
import io.unidatum.exchange.cli.operator.admin.accounts.RiskActions;
import io.unidatum.exchange.cli.operator.admin.accounts.SpendingOptions;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.Durations;
import io.unidatum.exchange.cli.operator.admin.action.Invocation;
import io.unidatum.exchange.cli.operator.admin.cluster.CapacityAction;
import io.unidatum.exchange.cli.operator.admin.cluster.CapacityOptions;
import io.unidatum.exchange.cli.operator.admin.cluster.ClusterActions;
import io.unidatum.exchange.cli.operator.admin.cluster.RetentionActions;
import io.unidatum.exchange.cli.operator.admin.funds.CollectFeesAction;
import io.unidatum.exchange.cli.operator.admin.funds.DepositInstructionsAction;
import io.unidatum.exchange.cli.operator.admin.funds.FeeSource;
import io.unidatum.exchange.cli.operator.admin.funds.FundActions;
import io.unidatum.exchange.cli.operator.admin.markets.AssetActions;
import io.unidatum.exchange.cli.operator.admin.markets.AssetOptions;
import io.unidatum.exchange.cli.operator.admin.markets.CreateInstrumentAction;
import io.unidatum.exchange.cli.operator.admin.markets.InstrumentTermsAction;
import io.unidatum.exchange.cli.operator.admin.markets.ListingActions;
import io.unidatum.exchange.cli.operator.admin.markets.OpeningOptions;
import io.unidatum.exchange.cli.operator.admin.markets.StatusActions;
import io.unidatum.exchange.cli.operator.admin.markets.TermsOptions;
import io.unidatum.exchange.cli.operator.admin.withdrawals.EndWithdrawalAction;
import io.unidatum.exchange.cli.operator.admin.withdrawals.WithdrawalActions;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.ListingState;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Writes the operator's commands that repair lost changes. Stateless. */
public final class RepairCommands {
    private RepairCommands() {}

    /** Returns the command for a change, or a hint if this build has none. */
    public static String of(final RecordedChange change) {
        return switch (change.event()) {
            case RecordedChange.DEPOSIT -> deposit(change);
            case RecordedChange.BALANCE -> balance(change);
            case RecordedChange.ACCOUNT -> account(change);
            case RecordedChange.API_KEY -> apiKey(change, "");
            case RecordedChange.PRINCIPAL ->
                Invocation.of(ClusterActions.Principal.class, word(change, "role"), change.text("publicKey"));
            case RecordedChange.INSTRUCTIONS ->
                Invocation.of(
                        DepositInstructionsAction.class,
                        change.text("asset"),
                        change.text("text").isEmpty()
                                ? DepositInstructionsAction.REMOVE
                                : option(DepositInstructionsAction.TEXT, change.text("text")));
            case RecordedChange.ACCOUNT_LIMITS ->
                Invocation.of(
                        RiskActions.AccountLimits.class,
                        change.account(),
                        optional(RiskActions.AccountLimits.INSTRUMENT, change.text("market")),
                        option(RiskActions.AccountLimits.MAX_ORDER_QUANTITY, change.decimal("maxOrderQuantity")),
                        option(RiskActions.AccountLimits.MAX_ORDER_NOTIONAL, change.decimal("maxOrderNotional")),
                        option(RiskActions.AccountLimits.MAX_POSITION, change.decimal("maxPosition")));
            case RecordedChange.WITHDRAWAL_RULES ->
                Invocation.of(
                        WithdrawalActions.Rules.class,
                        change.text("asset"),
                        option(WithdrawalActions.Rules.FEE, change.decimal("fee")),
                        option(WithdrawalActions.Rules.MINIMUM, change.decimal("minimum")),
                        option(WithdrawalActions.Rules.DAILY_LIMIT, change.decimal("dailyLimit")),
                        change.flag("enabled") ? WithdrawalActions.Switch.ENABLE : WithdrawalActions.Switch.DISABLE);
            case "AssetCreated" ->
                Invocation.of(AssetActions.CreateAsset.class, change.text("assetId"), change.text("name"));
            case "AssetChanged" ->
                Invocation.of(
                        AssetActions.SetAsset.class,
                        change.text("asset"),
                        option(AssetOptions.DISPLAY_NAME, change.text("displayName")),
                        option(AssetOptions.DECIMALS, change.text("decimals")),
                        option(AssetOptions.SCALE, change.text("scale")));
            case "FeeTierChanged" ->
                Invocation.of(
                        FeeActions.FeeTier.class,
                        END_OF_OPTIONS,
                        change.text("feeTier"),
                        change.text("makerRate"),
                        change.text("takerRate"));
            case "VolumeTierChanged" ->
                Invocation.of(
                        FeeActions.VolumeTier.class,
                        change.text("feeTier"),
                        change.text("assetId"),
                        change.decimal("minVolume"));
            case "EncodingVersionChanged" ->
                Invocation.of(ClusterActions.EncodingVersion.class, change.text("encodingVersion"));
            case "CapacityChanged" -> capacity(change);
            case "ConsumerChanged" ->
                Invocation.of(
                        RetentionActions.Consumer.class,
                        change.text("consumer"),
                        change.flag("enabled") ? RetentionActions.Consumer.REGISTER : RetentionActions.Consumer.FORGET);
            case "RetentionChanged" ->
                Invocation.of(
                        RetentionActions.Retention.class,
                        option(RetentionActions.Retention.MARGIN, duration(change, "marginNs")),
                        option(RetentionActions.Retention.SCARCE_MEMBERS, change.text("scarceMembers")));
            default -> ofMarket(change);
        };
    }

    /** Returns the command for a spending limit, which must name the key's permissions again. */
    public static String spendingLimit(final RecordedChange limit, final RecordedChange key) {
        return apiKey(
                key,
                limit.flag("lifted")
                        ? SpendingOptions.SPEND_FREELY
                        : option(
                                SpendingOptions.SPEND,
                                limit.text("asset") + "=" + limit.decimal("amount") + "/" + word(limit, "period")));
    }

    /** Returns the command for a change of a listing, which depends on the market's restored state. */
    public static String listing(final RecordedChange change, final boolean isDelisted) {
        final String market = change.text("market");
        final ListingState listing = ListingState.valueOf(change.text("listing"));
        if (listing == ListingState.DELISTED) {
            return Invocation.of(ListingActions.Delist.class, market);
        }
        final Instant opens = Instant.ofEpochSecond(0, change.number("openTime"));
        final String opening;
        if (opens.isAfter(Instant.now())) {
            opening = option(OpeningOptions.OPENS, opens.toString());
        } else if (listing == ListingState.ANNOUNCED && opens.equals(Instant.EPOCH)) {
            opening = OpeningOptions.ANNOUNCED;
        } else {
            opening = isDelisted ? "" : ListingActions.Reschedule.NOW;
        }
        final String auction = change.number("openingAuctionNs") == 0 ? "" : duration(change, "openingAuctionNs");
        return Invocation.of(
                isDelisted ? ListingActions.Relist.class : ListingActions.Reschedule.class,
                market,
                opening,
                optional(OpeningOptions.OPENING_AUCTION, auction));
    }

    public static String unblock(final long account) {
        return Invocation.of(
                AccountActions.SetAccount.class, account, option(AccountActions.SetAccount.STATUS, "active"));
    }

    public static String block(final long account, final String reason) {
        return Invocation.of(RiskActions.KillSwitch.class, account, option(ActionForm.REASON, reason));
    }

    /** The operator must fill in the address. */
    public static String changeEmail(final long account) {
        return Invocation.of(
                PeopleActions.ChangeEmail.class, account, "NEW_ADDRESS", option(ActionForm.REASON, "restore"));
    }

    /** Moves a positive amount to a new account, whose number the operator must fill in. */
    public static List<String> moveToNewAccount(
            final long account, final String asset, final String amount, final String reason) {
        return List.of(
                Invocation.of(
                        FundActions.Adjust.class,
                        option(ActionForm.REASON, reason),
                        END_OF_OPTIONS,
                        account,
                        asset,
                        "-" + amount),
                Invocation.of(
                        FundActions.Adjust.class, option(ActionForm.REASON, reason), "NEW_ACCOUNT", asset, amount));
    }

    /** The operator must fill in the payment's reference. */
    public static String completeWithdrawal(final long withdrawalId) {
        return Invocation.of(
                EndWithdrawalAction.class, withdrawalId, option(EndWithdrawalAction.COMPLETED, "REFERENCE"));
    }

    private static String ofMarket(final RecordedChange change) {
        final String market = change.text("market");
        return switch (change.event()) {
            case "InstrumentCreated" ->
                Invocation.of(
                        CreateInstrumentAction.class,
                        change.text("instrumentId"),
                        market,
                        option(TermsOptions.TICK, change.decimal("tickSize")),
                        option(TermsOptions.LOT, change.decimal("lotSize")),
                        option(CreateInstrumentAction.MAX_QUANTITY, change.decimal("maxOrderQuantity")),
                        option(CreateInstrumentAction.PROTECTION_BAND, change.text("protectionBand")));
            case RecordedChange.MARKET_TERMS ->
                Invocation.of(
                        InstrumentTermsAction.class,
                        market,
                        option(TermsOptions.TICK, change.decimal("tickSize")),
                        option(TermsOptions.LOT, change.decimal("lotSize")),
                        option(TermsOptions.MIN_NOTIONAL, change.decimal("minNotional")));
            case RecordedChange.MARKET_RULES ->
                Invocation.of(
                        StatusActions.Rules.class,
                        market,
                        option(StatusActions.Rules.MAX_QUANTITY, change.decimal("maxOrderQuantity")),
                        option(StatusActions.Rules.PROTECTION_BAND, change.text("protectionBand")),
                        option(StatusActions.Rules.COLLAR, change.text("collar")),
                        option(StatusActions.Rules.HALT, duration(change, "haltDurationNs")),
                        option(StatusActions.Rules.AUCTION, duration(change, "auctionDurationNs")));
            case RecordedChange.STATUS ->
                Invocation.of(
                        StatusActions.SetStatus.class,
                        market,
                        word(change, "status"),
                        optional(ActionForm.REASON, change.text("reason")));
            case "MarketFeesChanged" ->
                change.flag("enabled")
                        ? Invocation.of(
                                FeeActions.MarketFees.class,
                                END_OF_OPTIONS,
                                market,
                                change.text("feeTier"),
                                change.text("makerRate"),
                                change.text("takerRate"))
                        : Invocation.of(
                                FeeActions.MarketFees.class,
                                FeeActions.MarketFees.REMOVE,
                                market,
                                change.text("feeTier"));
            default -> "# This build has no command for it: " + change.details();
        };
    }

    /** Uses the original id, so that a repeated import or a custodian's retry credits nothing twice. */
    private static String deposit(final RecordedChange deposit) {
        final String reference = deposit.text("reference");
        final boolean isId =
                !reference.isEmpty() && new PaymentId(reference).hex().equals(deposit.text("id"));
        return Invocation.of(
                FundActions.Deposit.class,
                deposit.account(),
                deposit.text("asset"),
                deposit.decimal("amount"),
                option(FundActions.Deposit.ID, isId ? reference : deposit.text("id")));
    }

    private static String balance(final RecordedChange change) {
        final String id = change.text("reference");
        final String reason = option(ActionForm.REASON, change.text("reason"));
        if (change.text("kind").equals("MOVE")) {
            final FeeSource source = change.number("counterAccount") == FeeSource.TRADING.account()
                    ? FeeSource.TRADING
                    : FeeSource.WITHDRAWAL;
            return Invocation.of(
                    CollectFeesAction.class,
                    optional(CollectFeesAction.ID, id),
                    reason,
                    source,
                    change.text("asset"),
                    change.decimal("amount"),
                    change.account());
        }
        return Invocation.of(
                FundActions.Adjust.class,
                optional(FundActions.Adjust.ID, id),
                reason,
                END_OF_OPTIONS,
                change.account(),
                change.text("asset"),
                change.decimal("amount"));
    }

    private static String account(final RecordedChange change) {
        return Invocation.of(
                AccountActions.SetAccount.class,
                change.account(),
                option(AccountActions.SetAccount.STATUS, word(change, "status")),
                change.account() < ReservedAccounts.FIRST_SUB_ACCOUNT
                        ? option(AccountActions.SetAccount.FEE_TIER, change.text("feeTier"))
                        : "",
                option(AccountActions.SetAccount.MAX_OPEN_ORDERS, change.text("maxOpenOrders")),
                option(AccountActions.SetAccount.MAX_ORDERS_PER_SECOND, change.text("maxOrdersPerSecond")));
    }

    private static String apiKey(final RecordedChange key, final String spending) {
        return Invocation.of(
                ApiKeyAction.class,
                key.account(),
                option(ApiKeyAction.ID, key.text("apiKeyId")),
                ApiKeyAction.CREATE,
                option(ApiKeyAction.GENERATION, key.text("generation")),
                (key.number("permissions") & RecordedChange.MAY_TRADE) == 0
                        ? ApiKeyAction.READ_ONLY
                        : ApiKeyAction.TRADE,
                (key.number("permissions") & RecordedChange.MAY_WITHDRAW) == 0
                        ? ApiKeyAction.NO_WITHDRAW
                        : ApiKeyAction.WITHDRAW,
                spending);
    }

    private static String capacity(final RecordedChange change) {
        final Stream<String> limits = Stream.of(Resource.values())
                .map(resource -> option(CapacityOptions.optionOf(resource), change.text(resource.label())));
        return Invocation.of(CapacityAction.class, limits.toArray());
    }

    private static String duration(final RecordedChange change, final String field) {
        return Durations.format(change.number(field));
    }

    private static String word(final RecordedChange change, final String field) {
        return change.text(field).toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
