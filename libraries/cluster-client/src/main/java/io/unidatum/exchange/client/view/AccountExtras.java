package io.unidatum.exchange.client.view;

import io.unidatum.exchange.sbe.common.AccountStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Optional account state that most accounts do not need. The object and its collections are allocated on demand. */
final class AccountExtras {
    /** Shared by all accounts that have none of this state, and never modified. */
    static final AccountExtras NONE = new AccountExtras();

    Map<Integer, LimitsView> limits = Map.of();
    Map<Integer, ProtectionView> protections = Map.of();
    Map<Long, ConnectionView> connections = Map.of();
    Map<Long, WithdrawalView> openWithdrawals = Map.of();
    Map<Long, WithdrawalView> endedWithdrawals = Map.of();
    List<AccountView> subAccounts = List.of();
    AccountView master;
    String name = "";
    AccountStatus status = AccountStatus.ACTIVE;
    LimitsView accountLimits = LimitsView.NONE;
    long deadManTimeout;
    long deadManDeadline;
    boolean deadManCoversFirm;
    boolean deadManHasFired;

    boolean isEmpty() {
        return limits.isEmpty()
                && protections.isEmpty()
                && connections.isEmpty()
                && openWithdrawals.isEmpty()
                && endedWithdrawals.isEmpty()
                && subAccounts.isEmpty()
                && master == null
                && status == AccountStatus.ACTIVE
                && accountLimits.equals(LimitsView.NONE)
                && deadManTimeout == 0
                && deadManDeadline == 0
                && !deadManCoversFirm
                && !deadManHasFired;
    }

    void addSubAccount(final AccountView subAccount) {
        if (subAccounts.isEmpty()) {
            subAccounts = new ArrayList<>(1);
        }
        subAccounts.add(subAccount);
    }

    /**
     * Puts an entry, or removes it if the value is null. The caller must replace its map with the returned one, which
     * is sorted by id.
     */
    static <K extends Number, V> Map<K, V> with(final Map<K, V> map, final K id, final V value) {
        final Map<K, V> result = map.isEmpty() ? new TreeMap<>(AccountExtras::compareIds) : map;
        if (value == null) {
            result.remove(id);
        } else {
            result.put(id, value);
        }
        return result.isEmpty() ? Map.of() : result;
    }

    private static int compareIds(final Number left, final Number right) {
        return Long.compareUnsigned(left.longValue(), right.longValue());
    }
}
