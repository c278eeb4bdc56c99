package io.unidatum.exchange.cli.operator.recovery;

import static io.unidatum.exchange.cli.operator.admin.action.Invocation.option;

import io.unidatum.exchange.cli.operator.admin.accounts.ApiKeyAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.Invocation;
import io.unidatum.exchange.cli.operator.admin.markets.ListingActions;
import io.unidatum.exchange.cli.operator.admin.markets.MarketRules;
import io.unidatum.exchange.cli.operator.admin.markets.StatusActions;
import io.unidatum.exchange.cli.operator.recovery.losses.RecordedChange;
import io.unidatum.exchange.cli.operator.recovery.losses.RepairCommands;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The command that applies the restricting part of a lost change.
 *
 * @param effect describes it for the operator.
 * @param byHand the operator's command, for the case that the cluster rejects this one.
 */
record Restriction(RecordedChange lost, String effect, String byHand, AdminRequest request) {
    private static final String REASON = Revocations.REASON;

    /** Returns the request with an id by which the ledger tells it from an operator's decision. */
    AdminRequest markedRequest() {
        final long id = ThreadLocalRandom.current().nextLong();
        return commands -> request.encode(commands.requestId(RecordedChange.REPAIR_REQUESTS, id));
    }

    static Restriction ofSpending(final RecordedChange lost, final SpendingLimit limit) {
        final long key = lost.number("apiKeyId");
        return new Restriction(
                lost,
                "API key " + key + " of account " + lost.account() + " is limited again: " + limit,
                Invocation.of(
                        ApiKeyAction.class,
                        lost.account(),
                        option(ApiKeyAction.ID, Long.toString(key)),
                        ApiKeyAction.DISABLE),
                commands -> limit.encode(commands.account(lost.account()), key));
    }

    /** A change without a market stands for all markets. */
    static Restriction ofStatus(final RecordedChange lost, final InstrumentStatus status) {
        final String market = lost.is(RecordedChange.ALL_HALTED) ? "all" : lost.text("market");
        final String word = StatusActions.describe(status);
        final long until = lost.number("until");
        final long durationNs = until == 0
                ? 0
                : Math.max(
                        1,
                        Duration.between(Instant.now(), Instant.ofEpochSecond(0, until))
                                .toNanos());
        return new Restriction(
                lost,
                lost.is(RecordedChange.ALL_HALTED)
                        ? "All markets are halted again"
                        : market + " stays " + word + (until == 0 ? " until you resume it by name" : " for a time"),
                Invocation.of(StatusActions.SetStatus.class, market, word),
                commands -> commands.setInstrumentStatus()
                        .instrumentId(lost.number("instrumentId"))
                        .status(status)
                        .reason(REASON)
                        .durationNs(durationNs));
    }

    static Restriction ofListing(final RecordedChange lost, final ListingState listing) {
        final String market = lost.text("market");
        final boolean delists = listing == ListingState.DELISTED;
        return new Restriction(
                lost,
                delists ? market + " is delisted again" : "The opening of " + market + " is postponed again",
                delists ? Invocation.of(ListingActions.Delist.class, market) : RepairCommands.listing(lost, false),
                commands -> commands.setListing()
                        .instrumentId(lost.number("instrumentId"))
                        .listing(listing)
                        .openTime(delists ? 0 : lost.number("openTime"))
                        .openingAuctionNs(delists ? 0 : lost.number("openingAuctionNs"))
                        .reason(REASON));
    }

    /** Takes a change that has the stricter value in each field. */
    static Restriction ofTerms(final RecordedChange terms) {
        final String account = "account " + terms.account();
        final String market = terms.text("market");
        return switch (terms.event()) {
            case RecordedChange.ACCOUNT -> of(terms, "The order limits of " + account, orderLimits(terms));
            case RecordedChange.ACCOUNT_LIMITS ->
                of(
                        terms,
                        "The risk limits of " + account + (market.isEmpty() ? "" : " in " + market),
                        riskLimits(terms));
            case RecordedChange.WITHDRAWAL_RULES ->
                of(terms, "The withdrawal rules of " + terms.text("asset"), withdrawalRules(terms));
            case RecordedChange.MARKET_RULES -> of(terms, "The rules of " + market, marketRules(terms));
            case RecordedChange.MARKET_TERMS -> of(terms, "The terms of " + market, minimumValue(terms));
            default -> throw new IllegalArgumentException(terms.event() + " has no terms");
        };
    }

    private static Restriction of(final RecordedChange terms, final String subject, final AdminRequest request) {
        return new Restriction(terms, subject + " are restricted again", RepairCommands.of(terms), request);
    }

    private static AdminRequest orderLimits(final RecordedChange terms) {
        return commands -> commands.account(terms.account())
                .setAccount()
                .status(AccountStatus.get((short) terms.number("restoredStatus")))
                .feeTier((short) terms.number("feeTier"))
                .maxOpenOrders(terms.number("maxOpenOrders"))
                .maxOrdersPerSecond(terms.number("maxOrdersPerSecond"))
                .reason(REASON);
    }

    private static AdminRequest riskLimits(final RecordedChange terms) {
        return commands -> commands.account(terms.account())
                .setAccountLimits()
                .instrumentId(terms.number("instrumentId"))
                .maxOrderQuantity(terms.number("maxOrderQuantity"))
                .maxOrderNotional(terms.number("maxOrderNotional"))
                .maxPosition(terms.number("maxPosition"))
                .reason(REASON);
    }

    private static AdminRequest withdrawalRules(final RecordedChange terms) {
        return commands -> commands.setWithdrawalRules()
                .assetId((int) terms.number("assetId"))
                .fee(terms.number("fee"))
                .minimum(terms.number("minimum"))
                .dailyLimit(terms.number("dailyLimit"))
                .enabled(terms.flag("enabled") ? BooleanType.TRUE : BooleanType.FALSE)
                .reason(REASON);
    }

    private static AdminRequest marketRules(final RecordedChange terms) {
        return new MarketRules(
                        (int) terms.number("protectionBand"),
                        (int) terms.number("collar"),
                        terms.number("haltDurationNs"),
                        terms.number("auctionDurationNs"))
                .request(terms.number("instrumentId"), terms.number("maxOrderQuantity"), REASON);
    }

    private static AdminRequest minimumValue(final RecordedChange terms) {
        return commands -> commands.setInstrumentTerms()
                .instrumentId(terms.number("instrumentId"))
                .tickSize(0)
                .lotSize(0)
                .minNotional(terms.number("minNotional"))
                .preview(BooleanType.FALSE)
                .reason(REASON);
    }
}
