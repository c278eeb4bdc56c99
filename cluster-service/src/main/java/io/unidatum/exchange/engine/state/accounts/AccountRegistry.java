package io.unidatum.exchange.engine.state.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Arrays;
import org.agrona.collections.Long2LongHashMap;

/**
 * All accounts, including the reserved ones, by id and in the order of their ids. Ids below 2<sup>24</sup> index
 * directly into paged arrays. Higher ids, which an operator may also assign, use a hash map.
 */
public final class AccountRegistry extends AccountBalances {
    /** The most accounts that wait to be sorted. It bounds how long the first query after an import delays trading. */
    static final int MAX_UNSORTED = 4096;

    private static final int PAGE_BITS = 12;
    private static final int PAGE_SIZE = 1 << PAGE_BITS;
    private static final int PAGES = 1 << 12;
    private static final long PAGED_IDS = (long) PAGES * PAGE_SIZE;
    private static final int INITIAL_CAPACITY = 64;

    private final int[][] byId = new int[PAGES][];
    private final Long2LongHashMap others = new Long2LongHashMap(NO_ACCOUNT);
    private final SnapshotBarrier barrier;
    private int[] all = new int[INITIAL_CAPACITY];
    private int size;

    /** The length of the sorted prefix of {@link #all}. */
    private int sortedCount;

    /** All sub-account ids below this one are in use. A search hint that is not part of the replicated state. */
    private long searchedId = ReservedAccounts.FIRST_SUB_ACCOUNT;

    public AccountRegistry(final SnapshotBarrier barrier) {
        this.barrier = barrier;
    }

    /** Finds an account, which may then be changed; NO_ACCOUNT if the id is unknown. */
    public int get(final long id) {
        return barrier.preserveAccount(find(id));
    }

    /** As {@link #get(long)}, for the account of a command. Accounts are never removed, so one look-up suffices. */
    public int of(final Command command) {
        final int known = command.knownAccount();
        return barrier.preserveAccount(known == NO_ACCOUNT ? find(command.account()) : known);
    }

    /** Finds an account only to read it. */
    public int find(final long id) {
        if (id < 0 || id >= PAGED_IDS) {
            return (int) others.get(id);
        }
        final int[] page = byId[(int) (id >>> PAGE_BITS)];
        return page == null ? NO_ACCOUNT : page[(int) id & PAGE_SIZE - 1];
    }

    /** Finds the customer's account of a command; NO_ACCOUNT if its id is reserved or unknown. */
    public int customerOf(final Command command) {
        return command.account() < ReservedAccounts.FIRST_CUSTOMER ? NO_ACCOUNT : of(command);
    }

    public static RejectReason nonCustomerReason(final long id) {
        return id < ReservedAccounts.FIRST_CUSTOMER ? RejectReason.RESERVED_ACCOUNT : RejectReason.UNKNOWN_ACCOUNT;
    }

    public int create(final long id) {
        final int account = createRecord(id);
        if (id < 0 || id >= PAGED_IDS) {
            others.put(id, account);
        } else {
            final int page = (int) (id >>> PAGE_BITS);
            if (byId[page] == null) {
                byId[page] = new int[PAGE_SIZE];
            }
            byId[page][(int) id & PAGE_SIZE - 1] = account;
        }
        if (sortedCount == size && (size == 0 || id(all[size - 1]) < id)) {
            sortedCount++;
        }
        if (size == all.length) {
            all = Arrays.copyOf(all, 2 * size);
        }
        all[size++] = account;
        if (size - sortedCount == MAX_UNSORTED) {
            sort();
        }
        return account;
    }

    /** Returns the lowest unused sub-account id. */
    public long freeSubAccountId() {
        while (find(searchedId) != NO_ACCOUNT) {
            searchedId++;
        }
        return searchedId;
    }

    /** Finds an account of a firm, its master included; NO_ACCOUNT if the firm has none with this id. */
    public int ofFirm(final int master, final long id) {
        final int account = get(id);
        return account != NO_ACCOUNT && master(account) == master ? account : NO_ACCOUNT;
    }

    public int size() {
        return size;
    }

    /** Returns the account at an index in id order, as of the last {@link #firstFrom}. */
    public int at(final int index) {
        return all[index];
    }

    /** Returns the index, in id order, of the first account whose id is at least the given one. */
    public int firstFrom(final long id) {
        sort();
        return firstFrom(id, size);
    }

    /** Returns a new array of all accounts, by ascending id. */
    public int[] sorted() {
        sort();
        return Arrays.copyOf(all, size);
    }

    private int firstFrom(final long id, final int end) {
        int low = 0;
        int high = end;
        while (low < high) {
            final int middle = low + high >>> 1;
            if (id(all[middle]) < id) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Merges the accounts that were created out of order into the sorted prefix. This only moves indexes, whereas
     * sorting the whole list would read every account and delay trading.
     */
    private void sort() {
        if (sortedCount == size) {
            return;
        }
        final long[] added = Arrays.stream(all, sortedCount, size)
                .mapToLong(this::id)
                .sorted()
                .toArray();
        int end = sortedCount;
        for (int i = added.length - 1; i >= 0; i--) {
            final int start = firstFrom(added[i], end);
            System.arraycopy(all, start, all, start + i + 1, end - start);
            all[start + i] = find(added[i]);
            end = start;
        }
        sortedCount = size;
    }
}
