package io.unidatum.exchange.engine.state.trading;

import io.unidatum.exchange.engine.state.accounts.AccountRecords;
import io.unidatum.exchange.engine.state.accounts.DeadManTimer;

/** The dead-man timers of all accounts. */
public final class DeadManTimers {
    private final AccountRecords accounts;
    private final DeadlineHeap<DeadManTimer> heap;

    public DeadManTimers(final AccountRecords accounts, final Deadlines deadlines) {
        this.accounts = accounts;
        this.heap = deadlines.deadManTimers;
    }

    /** The account's timer; null if it has never been set. */
    public DeadManTimer of(final int account) {
        return accounts.details.deadManTimer(account);
    }

    /** The timeout in ns; 0 means off. */
    public long timeoutNs(final int account) {
        final DeadManTimer timer = of(account);
        return timer == null ? 0 : timer.timeoutNs();
    }

    /** Whether the timer also cancels the orders of the account's sub-accounts. */
    public boolean coversFirm(final int account) {
        final DeadManTimer timer = of(account);
        return timer != null && timer.coversFirm();
    }

    /** The cluster time at which the timer fires; {@link Deadlines#NEVER} if it is off. */
    public long deadline(final int account) {
        final DeadManTimer timer = of(account);
        return timer == null ? Deadlines.NEVER : heap.time(timer);
    }

    /** Starts or restarts a timer. */
    public void start(final int account, final long timeoutNs, final boolean coversFirm, final long deadline) {
        if (of(account) == null) {
            accounts.details.deadManTimer(account, new DeadManTimer(account, accounts.id(account)));
        }
        final DeadManTimer timer = of(account);
        timer.set(timeoutNs, coversFirm);
        heap.set(timer, deadline);
    }

    public void stop(final int account) {
        final DeadManTimer timer = of(account);
        if (timer != null) {
            timer.set(0, false);
            heap.remove(timer);
        }
    }
}
