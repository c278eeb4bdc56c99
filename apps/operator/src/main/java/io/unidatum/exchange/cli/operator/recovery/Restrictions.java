package io.unidatum.exchange.cli.operator.recovery;

import io.unidatum.exchange.cli.operator.recovery.losses.RecordedChange;
import io.unidatum.exchange.cli.operator.recovery.losses.Repair;
import io.unidatum.exchange.cli.operator.recovery.losses.RepairCommands;
import io.unidatum.exchange.cli.operator.recovery.losses.RestoredLedger;
import io.unidatum.exchange.cli.operator.recovery.losses.RestoredMarkets;
import io.unidatum.exchange.cli.operator.recovery.losses.RestoredTerms;
import io.unidatum.exchange.cli.operator.recovery.losses.SpendingComparison;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Applies again the restricting part of lost limits, rules, statuses and listings. {@link LostGrants} reports the rest.
 * It can be repeated, and overrules no later decision.
 *
 * @param changes the changes that the restored ledger may lack, oldest first.
 */
record Restrictions(RestoredLedger ledger, RepairSender sender, Revocations revocations, List<RecordedChange> changes) {
    void apply() throws SQLException {
        // All changes are compared first, because the ledger shows each command only some time after it was sent.
        final List<Restriction> restrictions = new ArrayList<>();
        for (final RecordedChange change : changes) {
            restrictions.addAll(of(change));
        }
        // Listings come last, because a delisted market refuses a status.
        restrictions.sort(Comparator.comparing(each -> each.lost().is(RecordedChange.LISTING)));
        for (final Restriction restriction : restrictions) {
            send(restriction);
        }
        for (final RecordedChange change : changes) {
            if (change.is(RecordedChange.INSTRUCTIONS) && ledger.hasOutdatedInstructions(change)) {
                removeInstructions(change);
            }
        }
    }

    private List<Restriction> of(final RecordedChange lost) throws SQLException {
        final RestoredMarkets markets = new RestoredMarkets(ledger);
        return switch (lost.event()) {
            case RecordedChange.SPENDING_LIMIT ->
                new SpendingComparison(ledger, changes)
                        .restrictions(lost).stream()
                                .map(limit -> Restriction.ofSpending(lost, limit))
                                .toList();
            case RecordedChange.STATUS ->
                markets.statusToSet(lost).map(status -> Restriction.ofStatus(lost, status)).stream()
                        .toList();
            case RecordedChange.ALL_HALTED ->
                markets.lacksHaltOfAll(lost) ? List.of(Restriction.ofStatus(lost, InstrumentStatus.HALTED)) : List.of();
            case RecordedChange.LISTING ->
                markets.listingToSet(lost).map(listing -> Restriction.ofListing(lost, listing)).stream()
                        .toList();
            default -> ofTerms(lost);
        };
    }

    private List<Restriction> ofTerms(final RecordedChange lost) throws SQLException {
        final Optional<RestoredTerms.Comparison> comparison =
                new RestoredTerms(ledger, changes).compare(lost).filter(RestoredTerms.Comparison::restricts);
        return comparison.isEmpty() || ledger.isSuperseded(lost)
                ? List.of()
                : List.of(Restriction.ofTerms(comparison.get().stricter()));
    }

    private void send(final Restriction restriction) throws SQLException {
        final RecordedChange lost = restriction.lost();
        if (!lost.is(RecordedChange.ACCOUNT_LIMITS) || lost.account() < ReservedAccounts.FIRST_SUB_ACCOUNT) {
            sender.send(restriction.effect(), restriction.byHand(), restriction.markedRequest());
        } else if (sender.attempt(restriction.effect(), restriction.markedRequest())
                        .isPresent()
                && !ledger.hasHadStatus(lost.ofItsAccount(AccountStatus.BLOCKED))) {
            // Below encoding version 14, only a master can set these limits.
            revocations.block(lost.account());
            sender.leave(new Repair(
                    "Sub-account " + lost.account() + " is blocked, because its limits are lost."
                            + " Unblock it once its master has set them again",
                    RepairCommands.unblock(lost.account())));
        }
    }

    /** Customers must not go on paying into a bank account that the operator had withdrawn. */
    private void removeInstructions(final RecordedChange lost) throws SQLException {
        if (!sender.isDryRun()) {
            ledger.removeInstructions(lost);
        }
        sender.report("The outdated deposit instructions of " + lost.text("asset") + " are removed");
    }
}
