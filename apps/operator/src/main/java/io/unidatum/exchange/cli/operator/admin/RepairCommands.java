package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.bank.PaymentId;
import io.unidatum.exchange.cli.operator.recovery.RecordedChange;
import io.unidatum.exchange.cli.operator.recovery.Repair;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.ListingState;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Stream;

/** Writes the operator's command that repeats a lost change. Stateless. */
final class RepairCommands {
    private RepairCommands() {}

    /** Returns the command for a change, or a hint if this build has none. */
    static String of(final RecordedChange change) {
        return switch (change.event()) {
            case RecordedChange.DEPOSIT -> deposit(change);
            case RecordedChange.BALANCE -> balance(change);
            case RecordedChange.ACCOUNT -> account(change);
            case RecordedChange.API_KEY -> apiKey(change, "");
            case RecordedChange.PRINCIPAL -> admin("principal", word(change, "role"), change.text("publicKey"));
            case RecordedChange.INSTRUCTIONS ->
                admin(
                        "deposit-instructions",
                        change.text("asset"),
                        change.text("text").isEmpty() ? "--remove" : "--text=" + change.text("text"));
            case RecordedChange.ACCOUNT_LIMITS ->
                admin(
                        "account-limits",
                        change.account(),
                        option("--instrument=", change.text("market")),
                        "--max-order-quantity=" + change.decimal("maxOrderQuantity"),
                        "--max-order-notional=" + change.decimal("maxOrderNotional"),
                        "--max-position=" + change.decimal("maxPosition"));
            case RecordedChange.WITHDRAWAL_RULES ->
                admin(
                        "withdrawal-rules",
                        change.text("asset"),
                        "--fee=" + change.decimal("fee"),
                        "--minimum=" + change.decimal("minimum"),
                        "--daily-limit=" + change.decimal("dailyLimit"),
                        change.flag("enabled") ? "--enable" : "--disable");
            case "AssetCreated" -> admin("create-asset", change.text("assetId"), change.text("name"));
            case "AssetChanged" ->
                admin(
                        "set-asset",
                        change.text("asset"),
                        "--display-name=" + change.text("displayName"),
                        "--decimals=" + change.text("decimals"),
                        "--scale=" + change.text("scale"));
            case "FeeTierChanged" ->
                admin("fee-tier", "--", change.text("feeTier"), change.text("makerRate"), change.text("takerRate"));
            case "VolumeTierChanged" ->
                admin("volume-tier", change.text("feeTier"), change.text("assetId"), change.decimal("minVolume"));
            case "EncodingVersionChanged" -> admin("encoding-version", change.text("encodingVersion"));
            case "CapacityChanged" -> capacity(change);
            case "ConsumerChanged" ->
                admin("consumer", change.text("consumer"), change.flag("enabled") ? "--register" : "--forget");
            case "RetentionChanged" ->
                admin(
                        "retention",
                        "--margin=" + duration(change, "marginNs"),
                        "--scarce-members=" + change.text("scarceMembers"));
            default -> ofMarket(change);
        };
    }

    /** Returns the command for a spending limit, which must name the key's permissions again. */
    static String spendingLimit(final RecordedChange limit, final RecordedChange key) {
        return apiKey(
                key,
                limit.flag("lifted")
                        ? "--spend-freely"
                        : "--spend=" + limit.text("asset") + "=" + limit.decimal("amount") + "/"
                                + word(limit, "period"));
    }

    /** Returns the command for a change of a listing, which depends on the market's restored state. */
    static String listing(final RecordedChange change, final boolean isDelisted) {
        final String market = change.text("market");
        final ListingState listing = ListingState.valueOf(change.text("listing"));
        if (listing == ListingState.DELISTED) {
            return admin("delist", market);
        }
        final Instant opens = Instant.ofEpochSecond(0, change.number("openTime"));
        final String opening;
        if (opens.isAfter(Instant.now())) {
            opening = "--opens=" + opens;
        } else if (listing == ListingState.ANNOUNCED && opens.equals(Instant.EPOCH)) {
            opening = "--announced";
        } else {
            opening = isDelisted ? "" : "--now";
        }
        final String auction = change.number("openingAuctionNs") == 0 ? "" : duration(change, "openingAuctionNs");
        return admin(isDelisted ? "relist" : "reschedule", market, opening, option("--opening-auction=", auction));
    }

    private static String ofMarket(final RecordedChange change) {
        final String market = change.text("market");
        return switch (change.event()) {
            case "InstrumentCreated" ->
                admin(
                        "create-instrument",
                        change.text("instrumentId"),
                        market,
                        "--tick=" + change.decimal("tickSize"),
                        "--lot=" + change.decimal("lotSize"),
                        "--max-quantity=" + change.decimal("maxOrderQuantity"),
                        "--protection-band=" + change.text("protectionBand"));
            case RecordedChange.MARKET_TERMS ->
                admin(
                        "instrument-terms",
                        market,
                        "--tick=" + change.decimal("tickSize"),
                        "--lot=" + change.decimal("lotSize"),
                        "--min-notional=" + change.decimal("minNotional"));
            case RecordedChange.MARKET_RULES ->
                admin(
                        "instrument-rules",
                        market,
                        "--max-quantity=" + change.decimal("maxOrderQuantity"),
                        "--protection-band=" + change.text("protectionBand"),
                        "--collar=" + change.text("collar"),
                        "--halt=" + duration(change, "haltDurationNs"),
                        "--auction=" + duration(change, "auctionDurationNs"));
            case RecordedChange.STATUS ->
                admin("status", market, word(change, "status"), option("--reason=", change.text("reason")));
            case "MarketFeesChanged" ->
                change.flag("enabled")
                        ? admin(
                                "market-fees",
                                "--",
                                market,
                                change.text("feeTier"),
                                change.text("makerRate"),
                                change.text("takerRate"))
                        : admin("market-fees", "--remove", market, change.text("feeTier"));
            default -> "# This build has no command for it: " + change.details();
        };
    }

    /** Uses the original id, so that a repeated import or a custodian's retry credits nothing twice. */
    private static String deposit(final RecordedChange deposit) {
        final String reference = deposit.text("reference");
        final boolean isId =
                !reference.isEmpty() && new PaymentId(reference).hex().equals(deposit.text("id"));
        return admin(
                "deposit",
                deposit.account(),
                deposit.text("asset"),
                deposit.decimal("amount"),
                "--id=" + (isId ? reference : deposit.text("id")));
    }

    private static String balance(final RecordedChange change) {
        final String id = option("--id=", change.text("reference"));
        final String reason = "--reason=" + change.text("reason");
        if (change.text("kind").equals("MOVE")) {
            final FeeSource source = change.number("counterAccount") == FeeSource.TRADING.account()
                    ? FeeSource.TRADING
                    : FeeSource.WITHDRAWAL;
            return admin(
                    "collect-fees",
                    id,
                    reason,
                    source,
                    change.text("asset"),
                    change.decimal("amount"),
                    change.account());
        }
        return admin("adjust", id, reason, "--", change.account(), change.text("asset"), change.decimal("amount"));
    }

    private static String account(final RecordedChange change) {
        return admin(
                "set-account",
                change.account(),
                "--status=" + word(change, "status"),
                change.account() < ReservedAccounts.FIRST_SUB_ACCOUNT ? "--fee-tier=" + change.text("feeTier") : "",
                "--max-open-orders=" + change.text("maxOpenOrders"),
                "--max-orders-per-second=" + change.text("maxOrdersPerSecond"));
    }

    private static String apiKey(final RecordedChange key, final String spending) {
        return admin(
                "api-key",
                key.account(),
                "--id=" + key.text("apiKeyId"),
                "--create",
                "--generation=" + key.text("generation"),
                (key.number("permissions") & RecordedChange.MAY_TRADE) == 0 ? "--read-only" : "--trade",
                (key.number("permissions") & RecordedChange.MAY_WITHDRAW) == 0 ? "--no-withdraw" : "--withdraw",
                spending);
    }

    private static String capacity(final RecordedChange change) {
        final Stream<String> limits = Stream.of(Resource.values())
                .map(Resource::label)
                .map(label -> "--" + label.replace('_', '-') + "=" + change.text(label));
        return admin(Stream.concat(Stream.of("capacity"), limits).toArray());
    }

    private static String duration(final RecordedChange change, final String field) {
        return Durations.format(change.number(field));
    }

    private static String word(final RecordedChange change, final String field) {
        return change.text(field).toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String option(final String name, final String value) {
        return value.isEmpty() ? "" : name + value;
    }

    private static String admin(final Object... words) {
        return Repair.admin(words);
    }
}
