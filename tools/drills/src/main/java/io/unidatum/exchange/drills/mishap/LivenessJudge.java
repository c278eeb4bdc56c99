package io.unidatum.exchange.drills.mishap;

import io.unidatum.exchange.drills.mishap.Claims.Withdrawal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that every honest deposit is credited and every honest withdrawal paid, each once, and that nothing waits for
 * an operator. Only a refusal justifies a held withdrawal, and only a freeze a pause.
 */
final class LivenessJudge {
    private LivenessJudge() {}

    /** Looks up what the chain has paid to a withdrawal's address. */
    @FunctionalInterface
    interface Payments {
        long to(Withdrawal withdrawal) throws IOException;
    }

    static List<String> violations(final Claims claims, final ChainLedgerTotals books, final Payments payments)
            throws IOException {
        final List<String> wrong = new ArrayList<>(books.heldItems());
        if (!claims.isPauseJustified()) {
            wrong.addAll(books.pauses());
        }
        final Set<String> balances = new TreeSet<>(claims.credits().keySet());
        balances.addAll(books.credits().keySet());
        for (final String balance : balances) {
            final long deposited = claims.credits().getOrDefault(balance, 0L);
            final long credited = books.credits().getOrDefault(balance, 0L);
            if (credited != deposited) {
                wrong.add("account " + balance + " has deposited " + deposited + " and is credited " + credited);
            }
        }
        for (final Withdrawal withdrawal : claims.withdrawals()) {
            final String status = books.status(withdrawal);
            final long paid = payments.to(withdrawal);
            final boolean isPaidOnce = ChainLedgerTotals.COMPLETED.equals(status) && paid == withdrawal.amount();
            final boolean isExcused = withdrawal.isRefused()
                    && paid == 0
                    && (ChainLedgerTotals.HELD.equals(status) || ChainLedgerTotals.REFUNDED.equals(status));
            if (!isPaidOnce && !isExcused) {
                wrong.add("the " + (withdrawal.isRefused() ? "refused" : "honest") + " withdrawal of "
                        + withdrawal.amount() + " to " + withdrawal.address() + " is " + status + ", on chain " + paid);
            }
        }
        return wrong;
    }
}
