package io.unidatum.exchange.gateway.core.account;

import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** A view of an account's firm and sub-accounts. The threading rules of {@link AccountFacts} apply. */
public final class FirmFacts {
    private final ExchangeView view;
    private final AccountView account;

    FirmFacts(final ExchangeView view, final AccountView account) {
        this.view = view;
        this.account = account;
    }

    /** Returns the sub-account's name, or null for a master account. */
    public String name() {
        return account.isSubAccount() ? account.name() : null;
    }

    /** Returns the sub-accounts, ordered by id. */
    public List<AccountFacts> subAccounts() {
        return account.subAccounts().stream()
                .map(sub -> new AccountFacts(view, sub.account()))
                .toList();
    }

    /**
     * Returns a sub-account of this account. Any other id fails with UNKNOWN_SUB_ACCOUNT, so as not to reveal whether
     * it exists.
     */
    public AccountFacts subAccount(final long id) {
        final AccountView sub = view.account(id);
        if (sub == null || sub == account || sub.master() != account) {
            throw RejectTable.of(RejectReason.UNKNOWN_SUB_ACCOUNT).exception();
        }
        return new AccountFacts(view, id);
    }

    /** Whether a key has spending limits. */
    public boolean isLimited(final long apiKeyId) {
        return !view.spendingLimits(apiKeyId).isEmpty();
    }

    /** Returns the first of the given accounts that belongs to this firm and is blocked. */
    public OptionalLong firstBlocked(final long... ids) {
        return LongStream.of(ids)
                .filter(id -> account.firm().anyMatch(member -> member.account() == id && !member.isActive()))
                .findFirst();
    }
}
