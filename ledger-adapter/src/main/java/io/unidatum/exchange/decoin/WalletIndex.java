package io.unidatum.exchange.decoin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks the wallets that need settlement's attention. With segregated custody there is a wallet for each account, and
 * nearly all hold their target, so the duty cycle must not visit them. Confined to the settlement thread.
 */
final class WalletIndex {
    private final boolean isSegregated;
    private final List<Wallet> all = new ArrayList<>();
    private final Map<Integer, Wallet> active = new TreeMap<>();
    private long version;
    private int nextInRotation;

    WalletIndex(final boolean isSegregated) {
        this.isSegregated = isSegregated;
    }

    void add(final Wallet wallet) {
        all.add(wallet);
        wallet.indexIn(this);
        onChanged(wallet);
    }

    void onChanged(final Wallet wallet) {
        version++;
        update(wallet);
    }

    void update(final Wallet wallet) {
        final boolean isAtTarget = wallet.have() == wallet.target() && wallet.settled() == wallet.target();
        if (isSegregated && isAtTarget && !wallet.isClearing() && !wallet.isOld()) {
            active.remove(wallet.id());
        } else {
            active.put(wallet.id(), wallet);
        }
    }

    long version() {
        return version;
    }

    Collection<Wallet> active() {
        return Collections.unmodifiableCollection(active.values());
    }

    /** Returns up to {@code count} wallets, continuing where the previous call ended. */
    List<Wallet> rotate(final int count) {
        final int end = Math.min(all.size(), nextInRotation + count);
        final List<Wallet> next = List.copyOf(all.subList(nextInRotation, end));
        nextInRotation = end == all.size() ? 0 : end;
        return next;
    }
}
