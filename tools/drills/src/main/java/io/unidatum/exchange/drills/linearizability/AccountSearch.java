package io.unidatum.exchange.drills.linearizability;

import io.unidatum.exchange.drills.history.Operation;
import io.unidatum.exchange.drills.history.Outcome;
import io.unidatum.exchange.drills.history.SeenOrder;
import io.unidatum.exchange.drills.journal.Effect;
import io.unidatum.exchange.drills.journal.Journal;
import io.unidatum.exchange.drills.journal.JournalEvent;
import io.unidatum.exchange.drills.journal.JournaledCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks each account's history for linearizability. The journal supplies only the facts that clients cannot know: the
 * fills and cancellations caused by other commands, in journal order, and the outcomes of in-doubt requests. Sequences
 * in responses are used only to enforce the {@code min_sequence} of reads.
 */
public final class AccountSearch {
    private final Map<Long, AccountEntries> accounts = new TreeMap<>();
    private final Map<Long, Effect> effects;
    private final Map<String, Operation> writes = new HashMap<>();

    private AccountSearch(final Map<Long, Effect> effects) {
        this.effects = effects;
    }

    /**
     * The result for one account.
     *
     * @param explanation a description of the failure; empty if the history is linearizable.
     */
    public record Result(long account, SearchResult finding, String explanation) {}

    /**
     * Runs the search and returns one result per account.
     *
     * @param operations the complete history.
     * @param journal the journal, starting at its first event.
     * @param atMost the time limit per account.
     */
    public static List<Result> run(
            final List<Operation> operations,
            final Journal journal,
            final Map<Long, Effect> effects,
            final long maxSteps,
            final Duration atMost) {
        final AccountSearch search = new AccountSearch(effects);
        search.collect(operations, journal);
        final List<Result> results = new ArrayList<>();
        for (final AccountEntries account : search.accounts.values()) {
            results.add(search(account, maxSteps, atMost.toNanos()));
        }
        return results;
    }

    private void collect(final List<Operation> operations, final Journal journal) {
        for (final Operation operation : operations) {
            accounts.computeIfAbsent(operation.account(), AccountEntries::new)
                    .add(operation, effects.get(operation.id()));
            if (!operation.kind().isRead()) {
                writes.put(operation.request().requestId(), operation);
            }
        }
        for (final JournaledCommand command : journal.commands()) {
            collect(command);
        }
        accounts.values().forEach(account -> account.finish(effects));
    }

    private void collect(final JournaledCommand command) {
        final Operation cause = writes.get(command.requestId());
        final Effect effect = cause == null ? null : effects.get(cause.id());
        final boolean isOwn = effect != null
                && effect.command() == command
                && effect.order() != null
                && cause.outcome() != Outcome.FAILED;
        final long ownOrder = isOwn ? effect.order().orderId() : 0;
        for (final JournalEvent event : command.events()) {
            if (event instanceof JournalEvent.Traded trade) {
                fill(trade, trade.maker(), cause, ownOrder);
                fill(trade, trade.taker(), cause, ownOrder);
            } else if (event instanceof JournalEvent.Accepted accepted && accepted.orderId() != ownOrder) {
                accept(accepted, cause);
            } else if (event instanceof JournalEvent.Cancelled cancelled && cancelled.orderId() != ownOrder) {
                final AccountEntries account = accounts.get(cancelled.account());
                if (account != null) {
                    final int order = account.number(cancelled.orderId());
                    account.force(
                            new AccountStep.Ended(order, cancelled.isExpired() ? "expired" : "cancelled"),
                            cause,
                            cancelled.sequence(),
                            "the journal's end of order " + cancelled.orderId() + " at " + cancelled.sequence());
                }
            }
        }
    }

    private void accept(final JournalEvent.Accepted accepted, final Operation cause) {
        final AccountEntries account = accounts.get(accepted.account());
        if (account != null) {
            account.named(accepted.orderId(), accepted.clientOrderId());
            account.force(
                    new AccountStep.Set(
                            account.number(accepted.orderId()),
                            accepted.quantity(),
                            new SeenOrder(accepted.orderId(), "new", 0, accepted.quantity())),
                    cause,
                    accepted.sequence(),
                    "the journal's order " + accepted.orderId() + " at " + accepted.sequence());
        }
    }

    private void fill(
            final JournalEvent.Traded trade, final JournalEvent.Half half, final Operation cause, final long ownOrder) {
        final AccountEntries account = half.orderId() == ownOrder ? null : accounts.get(half.account());
        if (account != null) {
            account.force(
                    new AccountStep.Filled(account.number(half.orderId()), trade.quantity(), half.leaves()),
                    cause,
                    trade.sequence(),
                    "the journal's trade " + trade.tradeId() + " of order " + half.orderId() + " at "
                            + trade.sequence());
        }
    }

    private static Result search(final AccountEntries account, final long maxSteps, final long maxNs) {
        final AccountSpecification specification = new AccountSpecification(account.orders());
        final SearchResult finding = Linearizability.check(specification, account.entries(), maxSteps, maxNs);
        return new Result(account.account(), finding, explain(account, finding));
    }

    private static String explain(final AccountEntries account, final SearchResult finding) {
        final String where =
                "account " + account.account() + " (" + account.entries().size() + " steps): ";
        return switch (finding.verdict()) {
            case LINEARIZABLE -> "";
            case UNDECIDED -> where + "given up after " + finding.steps() + " steps";
            case NOT_LINEARIZABLE ->
                where + "nothing explains "
                        + (finding.blocked() < 0 ? "it" : account.name(finding.blocked()))
                        + "; " + finding.order().size() + " steps could be explained before"
                        + (finding.order().isEmpty()
                                ? ""
                                : ", the last of them "
                                        + account.name(finding.order()
                                                .get(finding.order().size() - 1)));
        };
    }
}
