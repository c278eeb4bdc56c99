package io.unidatum.exchange.drills.mishap;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What the customers on one chain may expect of the exchange. Not thread safe. */
final class Claims {
    private final Map<String, Long> credits = new HashMap<>();
    private final List<Withdrawal> withdrawals = new ArrayList<>();
    private boolean isPauseJustified;

    /**
     * A withdrawal to an address of its own.
     *
     * @param isRefused whether the chain refuses that address, which justifies holding or refunding it.
     */
    record Withdrawal(MishapAsset asset, long amount, String address, boolean isRefused) {}

    void addDeposit(final long account, final MishapAsset asset, final long amount) {
        credits.merge(account + " " + asset.name(), amount, Long::sum);
    }

    void add(final Withdrawal withdrawal) {
        withdrawals.add(withdrawal);
    }

    /** Records that more is frozen than the exchange has in reserve. */
    void justifyPause() {
        isPauseJustified = true;
    }

    /** The sums of the honest deposits, with the keys of {@link ChainLedgerTotals#credits}. */
    Map<String, Long> credits() {
        return credits;
    }

    List<Withdrawal> withdrawals() {
        return withdrawals;
    }

    boolean isPauseJustified() {
        return isPauseJustified;
    }
}
