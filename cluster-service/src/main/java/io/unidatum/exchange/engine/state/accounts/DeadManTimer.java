package io.unidatum.exchange.engine.state.accounts;

import io.unidatum.exchange.engine.base.Timed;

/** An account's dead-man timer, which {@code DeadManTimers} sets and schedules. */
public final class DeadManTimer implements Timed {
    public final int account;

    private final long accountId;
    private long timeoutNs;
    private boolean coversFirm;
    private int heapIndex = NOT_TIMED;

    public DeadManTimer(final int account, final long accountId) {
        this.account = account;
        this.accountId = accountId;
    }

    public long timeoutNs() {
        return timeoutNs;
    }

    public boolean coversFirm() {
        return coversFirm;
    }

    public void set(final long newTimeoutNs, final boolean isForFirm) {
        timeoutNs = newTimeoutNs;
        coversFirm = isForFirm;
    }

    @Override
    public int owner() {
        return account;
    }

    @Override
    public long timedId() {
        return accountId;
    }

    @Override
    public int heapIndex() {
        return heapIndex;
    }

    @Override
    public void heapIndex(final int index) {
        heapIndex = index;
    }
}
