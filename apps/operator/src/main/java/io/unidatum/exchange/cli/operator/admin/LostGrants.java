package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.operator.recovery.CustomerKeys;
import io.unidatum.exchange.cli.operator.recovery.RecordedChange;
import io.unidatum.exchange.cli.operator.recovery.Repair;
import io.unidatum.exchange.cli.operator.recovery.RestoredLedger;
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

/**
 * Lists the lost changes that are never applied automatically, because they give money or a permission, or change a
 * rule. Any of them may be the mistake, or the theft, that the restore is meant to undo.
 *
 * @param changes the changes that the restored ledger may lack, oldest first.
 */
record LostGrants(RestoredLedger ledger, List<RecordedChange> changes) {
    private static final String LISTING = "ListingChanged";

    /** Returns those that have not been repeated, in an order in which their commands work. */
    List<Repair> list() throws SQLException {
        final List<Repair> repairs = new ArrayList<>();
        final Set<Long> created = new HashSet<>();
        for (final RecordedChange change : changes) {
            if (needsAccount(change) && !ledger.hasAccount(change.account()) && created.add(change.account())) {
                repairs.add(new Repair(
                        "Account " + change.account() + " was created after the backup",
                        Repair.admin("create-account", change.account())));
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
        if (change.is("SpendingLimitChanged")) {
            return spendingLimit(change);
        }
        if (!isMissing(change)) {
            return Optional.empty();
        }
        if (change.is(LISTING)) {
            final boolean isDelisted = ledger.latestLike(change)
                    .filter(restored -> restored.text("listing").equals(ListingState.DELISTED.name()))
                    .isPresent();
            return Optional.of(RepairCommands.listing(change, isDelisted));
        }
        return Optional.of(RepairCommands.of(change) + (startsUnlisted(change) ? " --announced" : ""));
    }

    /** A market whose listing follows must not open with its creation, because an open one cannot be announced. */
    private boolean startsUnlisted(final RecordedChange creation) {
        return creation.is("InstrumentCreated")
                && changes.stream().anyMatch(other -> other.is(LISTING) && !differ(other, creation, "instrumentId"));
    }

    private boolean isMissing(final RecordedChange change) throws SQLException {
        return switch (change.event()) {
            case RecordedChange.WITHDRAWAL, RecordedChange.LOST_WITHDRAWAL, RecordedChange.CANCEL -> false;
            case RecordedChange.DEPOSIT -> !change.flag("onChain") && !ledger.hasDeposit(change);
            // Dust that was moved to the house is back in its closed account, where reconciliation notes it.
            case RecordedChange.BALANCE ->
                (change.number("amount") > 0 || !change.text("kind").equals("MOVE"))
                        && !ledger.hasBalanceChange(change, RestoredLedger.repetitions(change, changes));
            case RecordedChange.ACCOUNT -> isActive(change) && hasOtherTerms(change);
            case RecordedChange.API_KEY ->
                change.flag("enabled") && !CustomerKeys.isOwners(change) && grantsMore(change);
            case RecordedChange.PRINCIPAL -> change.flag("enabled") && grantsMore(change);
            // Opening a market would override the restore's halt, and a timed status would lose its end.
            case "InstrumentStatusChanged" ->
                !change.text("status").equals("OPEN") && change.text("until").isEmpty() && !ledger.isSuperseded(change);
            default -> !ledger.isSuperseded(change);
        };
    }

    private boolean hasOtherTerms(final RecordedChange account) throws SQLException {
        final RecordedChange restored = ledger.latestLike(account).orElse(null);
        final List<String> limits = List.of("feeTier", "maxOpenOrders", "maxOrdersPerSecond");
        if (restored == null) {
            return limits.stream().anyMatch(limit -> account.number(limit) != 0);
        }
        return restored.time().isBefore(account.time())
                && (!isActive(restored) || limits.stream().anyMatch(limit -> differ(restored, account, limit)));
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
        if (ledger.isSuperseded(limit)) {
            return Optional.empty();
        }
        final RecordedChange probe =
                new RecordedChange(0, limit.time(), RecordedChange.API_KEY, limit.account(), limit.fields("apiKeyId"));
        final Optional<RecordedChange> lostKey = changes.stream()
                .filter(key -> key.is(RecordedChange.API_KEY) && !differ(key, limit, "apiKeyId"))
                .findAny();
        return (lostKey.isPresent() ? lostKey : ledger.latestLike(probe))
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
