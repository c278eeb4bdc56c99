package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.network.Payment.Spent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses the coins for a Bitcoin payment. Change is locked until it is confirmed, so large coins are avoided where
 * possible.
 */
final class CoinSelection {
    /** Change is split, and small coins are merged, so that about this many payments can be in flight. */
    private static final int ENOUGH_COINS = 8;

    private static final int MAX_CHANGE = 4;
    private static final int MAX_COINS = 500;

    /** At or below this rate in sat/vB, payments also consolidate small coins. */
    private static final long LOW_RATE = 5;

    private static final int MAX_MERGED = 20;

    /** Maximum sizes in vB of an input, an output, and the rest of a transaction with its change. */
    private static final int INPUT = 68;

    private static final int OUTPUT = 43;
    private static final int REST = 11 + OUTPUT * MAX_CHANGE;

    private final List<Spent> coins;
    private final long rate;

    /** Considers only the free coins whose value exceeds the cost of spending them at the given rate in sat/vB. */
    CoinSelection(final List<Spent> free, final long rate) {
        this.rate = rate;
        coins = free.stream()
                .filter(coin -> net(coin) > 0)
                .sorted(Comparator.comparingLong(Spent::units).reversed())
                .toList();
    }

    static long sum(final List<Spent> coins) {
        return coins.stream().mapToLong(Spent::units).sum();
    }

    /** The maximum fee of a payment. */
    long fee(final int inputs, final int outputs) {
        return rate * (REST + (long) OUTPUT * outputs + (long) INPUT * inputs);
    }

    /**
     * Returns the fewest coins that cover an amount and its fee, choosing the smallest sufficient coin last. The list
     * is empty if the available coins are not enough.
     */
    List<Spent> cover(final long units, final int outputs) {
        final List<Spent> chosen = new ArrayList<>();
        long missing = units + fee(0, outputs);
        for (int next = 0; next < Math.min(coins.size(), MAX_COINS); next++) {
            if (net(coins.get(next)) >= missing) {
                int smallest = next;
                while (smallest + 1 < coins.size() && net(coins.get(smallest + 1)) >= missing) {
                    smallest++;
                }
                chosen.add(coins.get(smallest));
                return chosen;
            }
            chosen.add(coins.get(next));
            missing -= net(coins.get(next));
        }
        return List.of();
    }

    /**
     * Adds the smallest coins as extra inputs to consolidate them, if the fee rate is low and the fee stays within the
     * limit.
     */
    List<Spent> withSmallCoins(final List<Spent> chosen, final int outputs, final long feeLimit) {
        final List<Spent> all = new ArrayList<>(chosen);
        final long maxInputs = rate <= LOW_RATE ? Math.min(MAX_MERGED, maxInputs(outputs, feeLimit)) : 0;
        for (int i = coins.size() - 1; i >= chosen.size() + ENOUGH_COINS && all.size() < maxInputs; i--) {
            if (!chosen.contains(coins.get(i))) {
                all.add(coins.get(i));
            }
        }
        return all;
    }

    /** The number of change outputs: several if the change is a large part of the wallet. */
    int changeOutputs(final List<Spent> chosen, final long units) {
        return (int) Math.min(MAX_CHANGE, 1 + (sum(chosen) - units) * ENOUGH_COINS / sum(coins));
    }

    /** The maximum that one transaction can pay to one address. */
    long maxPayable(final long feeLimit) {
        return coins.stream().limit(maxInputs(1, feeLimit)).mapToLong(this::net).sum() - fee(0, 1);
    }

    private long maxInputs(final int outputs, final long feeLimit) {
        return Math.min(MAX_COINS, Math.max(0, feeLimit - fee(0, outputs)) / (rate * INPUT));
    }

    private long net(final Spent coin) {
        return coin.units() - rate * INPUT;
    }
}
