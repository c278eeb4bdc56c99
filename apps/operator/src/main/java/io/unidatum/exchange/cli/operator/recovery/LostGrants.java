package io.unidatum.exchange.cli.operator.recovery;

import io.unidatum.exchange.cli.operator.admin.accounts.AccountActions;
import io.unidatum.exchange.cli.operator.admin.action.Invocation;
import io.unidatum.exchange.cli.operator.admin.markets.OpeningOptions;
import io.unidatum.exchange.cli.operator.recovery.losses.CustomerKeys;
import io.unidatum.exchange.cli.operator.recovery.losses.RecordedChange;
import io.unidatum.exchange.cli.operator.recovery.losses.Repair;
import io.unidatum.exchange.cli.operator.recovery.losses.RepairCommands;
import io.unidatum.exchange.cli.operator.recovery.losses.RestoredLedger;
import io.unidatum.exchange.cli.operator.recovery.losses.RestoredMarkets;
import io.unidatum.exchange.cli.operator.recovery.losses.RestoredTerms;
import io.unidatum.exchange.cli.operator.recovery.losses.RestoredTerms.Comparison;
import io.unidatum.exchange.cli.operator.recovery.losses.SpendingComparison;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import java.sql.SQLException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists the lost changes that are not applied automatically, because they give money or a permission, or change a fee
 * or a setting. Any of them may be the mistake, or the theft, that the restore is meant to undo.
 *
 * @param changes the changes that the restored ledger may lack, oldest first.
 */
record LostGrants(RestoredLedger ledger, List<RecordedChange> changes) {
    /** Returns those that have not been repeated, in an order in which their commands work. */
    List<Repair> list() throws SQLException {
        final List<Repair> repairs = new ArrayList<>();
        final Set<Long> created = new HashSet<>();
        // LostOpenings opens these again. An operator's command would make accounts that the back end cannot reach.
        changes.stream()
                .filter(change -> change.is(RecordedChange.OPENING))
                .forEach(change -> created.add(change.account()));
        for (final RecordedChange change : changes) {
            if (needsAccount(change) && !ledger.hasAccount(change.account()) && created.add(change.account())) {
                repairs.add(new Repair(
                        "Account " + change.account() + " was created after the backup",
                        Invocation.of(AccountActions.CreateAccount.class, change.account())));
            }
        }
        for (final RecordedChange change : changes) {
            final long account = change.account();
            if (account == 0 || created.contains(account) || ledger.hasAccount(account)) {
                command(change).ifPresent(command -> repairs.add(new Repair(describe(change), command)));
            }
        }
        return repairs;
    }

    /** A customer's lost sign-up matters only if money has arrived. */
    private static boolean needsAccount(final RecordedChange change) {
        return change.is(RecordedChange.DEPOSIT)
                || change.is(RecordedChange.ACCOUNT)
                        && change.account() < ReservedAccounts.FIRST_PERSON
                        && isActive(change);
    }

    private Optional<String> command(final RecordedChange change) throws SQLException {
        if (change.isRepair() || concernsRevokedKey(change)) {
            return Optional.empty();
        }
        if (change.is(RecordedChange.SPENDING_LIMIT)) {
            return spendingLimit(change);
        }
        if (!isMissing(change)) {
            return Optional.empty();
        }
        if (change.is(RecordedChange.LISTING)) {
            final boolean isDelisted = ledger.latestLike(change)
                    .filter(restored -> restored.text("listing").equals(ListingState.DELISTED.name()))
                    .isPresent();
            return Optional.of(RepairCommands.listing(change, isDelisted));
        }
        return Optional.of(RepairCommands.of(change) + (startsUnlisted(change) ? " " + OpeningOptions.ANNOUNCED : ""));
    }

    /** A revocation is final, so no command could repeat such a change. */
    private boolean concernsRevokedKey(final RecordedChange change) throws SQLException {
        return (change.is(RecordedChange.API_KEY) || change.is(RecordedChange.SPENDING_LIMIT))
                && ledger.latestLike(change.ofItsKey())
                        .filter(key -> !key.flag("enabled"))
                        .isPresent();
    }

    /** A market whose listing follows must not open with its creation, because an open one cannot be announced. */
    private boolean startsUnlisted(final RecordedChange creation) {
        return creation.is("InstrumentCreated")
                && changes.stream()
                        .anyMatch(
                                other -> other.is(RecordedChange.LISTING) && !differ(other, creation, "instrumentId"));
    }

    private boolean isMissing(final RecordedChange change) throws SQLException {
        return switch (change.event()) {
            case RecordedChange.WITHDRAWAL,
                    RecordedChange.LOST_WITHDRAWAL,
                    RecordedChange.CANCEL,
                    RecordedChange.OPENING,
                    RecordedChange.ALL_HALTED -> false;
            case RecordedChange.DEPOSIT -> !change.flag("onChain") && !ledger.hasDeposit(change);
            // Dust that was moved to the house is back in its closed account, where reconciliation notes it.
            case RecordedChange.BALANCE ->
                (change.number("amount") > 0 || !change.text("kind").equals("MOVE"))
                        && !ledger.hasBalanceChange(change, RestoredLedger.repetitions(change, changes));
            case RecordedChange.ACCOUNT -> isActive(change) && hasOtherTerms(change);
            case RecordedChange.API_KEY ->
                change.flag("enabled") && !CustomerKeys.isOwners(change) && grantsMore(change);
            case RecordedChange.PRINCIPAL -> change.flag("enabled") && grantsMore(change);
            case RecordedChange.STATUS -> new RestoredMarkets(ledger).lacksStatus(change);
            case RecordedChange.LISTING -> new RestoredMarkets(ledger).lacksListing(change);
            case RecordedChange.INSTRUCTIONS ->
                !ledger.isSuperseded(change)
                        && !List.of("", ledger.instructions(change)).contains(change.text("text"));
            // A master sets the limits of its sub-accounts.
            case RecordedChange.ACCOUNT_LIMITS ->
                change.account() < ReservedAccounts.FIRST_SUB_ACCOUNT && hasUnappliedPart(change);
            default -> hasUnappliedPart(change);
        };
    }

    private boolean hasUnappliedPart(final RecordedChange change) throws SQLException {
        return !ledger.isSuperseded(change)
                && compare(change).map(Comparison::grants).orElse(true);
    }

    private boolean hasOtherTerms(final RecordedChange account) throws SQLException {
        final Comparison terms = compare(account).orElse(null);
        if (terms == null) {
            return Stream.of("feeTier", "maxOpenOrders", "maxOrdersPerSecond")
                    .anyMatch(term -> account.number(term) != 0);
        }
        final boolean isActive = terms.stricter().number("restoredStatus") == AccountStatus.ACTIVE.value();
        return !ledger.isSuperseded(account) && (!isActive || terms.grants());
    }

    private Optional<Comparison> compare(final RecordedChange change) throws SQLException {
        return new RestoredTerms(ledger, changes).compare(change);
    }

    /** The recovery's own revocation of a replaced secret or role is a later change, but does not repeat the grant. */
    private boolean grantsMore(final RecordedChange grant) throws SQLException {
        final RecordedChange restored = ledger.latestLike(grant).orElse(null);
        if (restored == null) {
            return true;
        }
        final boolean isOlder = restored.time().isBefore(grant.time());
        return restored.number("generation") < grant.number("generation")
                || differ(restored, grant, "role") && (isOlder || !restored.flag("enabled"))
                || isOlder && (!restored.flag("enabled") || differ(restored, grant, "permissions"));
    }

    private Optional<String> spendingLimit(final RecordedChange limit) throws SQLException {
        if (!new SpendingComparison(ledger, changes).grants(limit)) {
            return Optional.empty();
        }
        final Optional<RecordedChange> lostKey = changes.stream()
                .filter(key -> key.is(RecordedChange.API_KEY) && !differ(key, limit, "apiKeyId"))
                .findAny();
        return (lostKey.isPresent() ? lostKey : ledger.latestLike(limit.ofItsKey()))
                .filter(key -> key.flag("enabled") && !CustomerKeys.isOwners(key))
                .map(key -> RepairCommands.spendingLimit(limit, key));
    }

    private static boolean isActive(final RecordedChange account) {
        return account.text("status").equals(AccountStatus.ACTIVE.name());
    }

    private static boolean differ(final RecordedChange one, final RecordedChange other, final String field) {
        return !one.text(field).equals(other.text(field));
    }

    private static String describe(final RecordedChange change) {
        final String reference = change.text("reference");
        return change.event() + " at " + change.time().truncatedTo(ChronoUnit.SECONDS)
                + (reference.isEmpty() ? "" : ", reference " + reference);
    }
}
