package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.MutableLong;

/**
 * All accounts, including the reserved ones. Ids below 2<sup>24</sup> index directly into paged arrays. Higher ids,
 * which an operator may also assign, use a hash map.
 */
public final class AccountRegistry {
    private static final int PAGE_BITS = 12;
    private static final int PAGE_SIZE = 1 << PAGE_BITS;
    private static final int PAGES = 1 << 12;
    private static final long PAGED_IDS = (long) PAGES * PAGE_SIZE;
    private static final Comparator<Account> BY_ID = Comparator.comparingLong(account -> account.id);

    private final Account[][] pages = new Account[PAGES][];
    private final Long2ObjectHashMap<Account> others = new Long2ObjectHashMap<>();
    private final List<Account> all = new ArrayList<>();
    private final List<Account> bySlot = new ArrayList<>();
    private final MutableLong balanceCount = new MutableLong();
    private final SnapshotBarrier barrier;

    /** The length of the sorted prefix of {@link #all}. */
    private int sortedCount;

    /** All sub-account ids below this one are in use. A search hint that is not part of the replicated state. */
    private long searchedId = ReservedAccounts.FIRST_SUB_ACCOUNT;

    AccountRegistry(final SnapshotBarrier barrier) {
        this.barrier = barrier;
    }

    public Account get(final long id) {
        if (id < 0 || id >= PAGED_IDS) {
            return barrier.preserve(others.get(id));
        }
        final Account[] page = pages[(int) (id >>> PAGE_BITS)];
        return page == null ? null : barrier.preserve(page[(int) id & PAGE_SIZE - 1]);
    }

    /** Finds a customer's account; null if the id is reserved or unknown. */
    public Account customer(final long id) {
        return id < ReservedAccounts.FIRST_CUSTOMER ? null : get(id);
    }

    public static RejectReason nonCustomerReason(final long id) {
        return id < ReservedAccounts.FIRST_CUSTOMER ? RejectReason.RESERVED_ACCOUNT : RejectReason.UNKNOWN_ACCOUNT;
    }

    /** The number of non-zero balances of all accounts. */
    long balanceCount() {
        return balanceCount.get();
    }

    public Account create(final long id) {
        final Account account = new Account(id, all.size(), balanceCount);
        if (id < 0 || id >= PAGED_IDS) {
            others.put(id, account);
        } else {
            final int page = (int) (id >>> PAGE_BITS);
            if (pages[page] == null) {
                pages[page] = new Account[PAGE_SIZE];
            }
            pages[page][(int) id & PAGE_SIZE - 1] = account;
        }
        if (sortedCount == all.size() && (all.isEmpty() || all.get(sortedCount - 1).id < id)) {
            sortedCount++;
        }
        all.add(account);
        bySlot.add(account);
        return account;
    }

    /** Returns the lowest unused sub-account id. */
    public long freeSubAccountId() {
        while (get(searchedId) != null) {
            searchedId++;
        }
        return searchedId;
    }

    /** Finds an account of a firm, its master included; null if the firm has none with this id. */
    public Account ofFirm(final Account master, final long id) {
        final Account account = get(id);
        return account != null && account.master == master ? account : null;
    }

    public int size() {
        return all.size();
    }

    public Account inSlot(final int slot) {
        return bySlot.get(slot);
    }

    /** Returns the account at an index in id order, as of the last {@link #firstFrom}. */
    public Account at(final int index) {
        return all.get(index);
    }

    /** Returns the index, in id order, of the first account whose id is at least the given one. */
    public int firstFrom(final long id) {
        sort();
        int low = 0;
        int high = all.size();
        while (low < high) {
            final int middle = low + high >>> 1;
            if (all.get(middle).id < id) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** All accounts by ascending id. */
    public List<Account> sorted() {
        sort();
        return Collections.unmodifiableList(all);
    }

    /**
     * Merges the accounts that were created out of order into the sorted prefix. This only moves references, whereas
     * sorting the whole list would read every account and delay trading.
     */
    private void sort() {
        if (sortedCount == all.size()) {
            return;
        }
        final List<Account> added = new ArrayList<>(all.subList(sortedCount, all.size()));
        added.sort(BY_ID);
        int end = sortedCount;
        for (int i = added.size() - 1; i >= 0; i--) {
            final int start = -Collections.binarySearch(all.subList(0, end), added.get(i), BY_ID) - 1;
            for (int from = end - 1; from >= start; from--) {
                all.set(from + i + 1, all.get(from));
            }
            all.set(start + i, added.get(i));
            end = start;
        }
        sortedCount = all.size();
    }
}
