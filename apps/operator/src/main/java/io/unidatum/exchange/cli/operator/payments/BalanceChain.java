package io.unidatum.exchange.cli.operator.payments;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The amounts and balances of a statement in one order. Each balance should be the previous balance plus the amounts
 * between the two.
 *
 * @param opening the balance before the first entry, or null.
 * @param closing the balance after the last entry, or null.
 */
record BalanceChain(BigDecimal opening, List<Entry> entries, BigDecimal closing) {
    /**
     * A row of the statement.
     *
     * @param amount negative for a debit.
     * @param balance the balance after the row, or null. Some banks give only one balance a day.
     */
    record Entry(Line line, BigDecimal amount, BigDecimal balance) {}

    /**
     * A balance that does not follow from the rows.
     *
     * @param line the row with that balance, or 0 for the closing balance.
     */
    record Difference(long line, BigDecimal expected, BigDecimal balance) {}

    /** The sets have the lines of the rows between two balances that agree, and between two that do not. */
    record Result(Set<Long> confirmed, Set<Long> contradicted, List<Difference> differences) {
        boolean agrees() {
            return differences.isEmpty() && !confirmed.isEmpty();
        }
    }

    BalanceChain reversed() {
        final List<Entry> reversed = new ArrayList<>(entries);
        Collections.reverse(reversed);
        return new BalanceChain(opening, reversed, closing);
    }

    /** Compares the balances with the entries' amounts. */
    Result compare() {
        return compare(Entry::amount, Integer.MAX_VALUE);
    }

    /** Whether all balances agree with other amounts of the entries, in either order. */
    boolean agreesWith(final Function<Entry, BigDecimal> amountOf) {
        return agreesInOrderWith(amountOf) || reversed().agreesInOrderWith(amountOf);
    }

    /** Amounts that are all zero prove nothing, because they fit any account that is swept to the same balance. */
    boolean agreesInOrderWith(final Function<Entry, BigDecimal> amountOf) {
        final Result result = compare(amountOf, 1);
        return result.agrees()
                && entries.stream()
                        .filter(entry ->
                                result.confirmed().contains(entry.line().number()))
                        .anyMatch(entry -> amountOf.apply(entry).signum() != 0);
    }

    /** Returns the newest balance, or null if there is none. */
    BigDecimal last() {
        BigDecimal last = null;
        for (final Entry entry : entries) {
            if (entry.balance() != null) {
                last = entry.balance();
            } else if (last != null) {
                last = last.add(entry.amount());
            }
        }
        return closing == null ? last : closing;
    }

    private Result compare(final Function<Entry, BigDecimal> amountOf, final int maxDifferences) {
        final Result result = new Result(new HashSet<>(), new HashSet<>(), new ArrayList<>());
        final List<Long> unchecked = new ArrayList<>();
        BigDecimal expected = opening;
        for (final Entry entry : entries) {
            if (result.differences().size() >= maxDifferences) {
                return result;
            }
            if (expected != null) {
                expected = expected.add(amountOf.apply(entry));
                unchecked.add(entry.line().number());
            }
            if (entry.balance() != null) {
                check(new Difference(entry.line().number(), expected, entry.balance()), unchecked, result);
                expected = entry.balance();
            }
        }
        if (closing != null) {
            check(new Difference(0, expected, closing), unchecked, result);
        }
        return result;
    }

    private static void check(final Difference step, final List<Long> unchecked, final Result result) {
        if (step.expected() != null && step.expected().compareTo(step.balance()) != 0) {
            result.differences().add(step);
            result.contradicted().addAll(unchecked);
        } else {
            result.confirmed().addAll(unchecked);
        }
        unchecked.clear();
    }
}
