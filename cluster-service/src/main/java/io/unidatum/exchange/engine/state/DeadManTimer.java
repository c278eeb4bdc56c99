package io.unidatum.exchange.engine.state;

/** An account's dead-man timer, which {@link DeadManTimers} sets and schedules. */
public final class DeadManTimer implements Timed {
    public final int account;

    private final long accountId;
    private long timeoutNs;
    private boolean coversFirm;
    private int heapIndex = NOT_TIMED;

    DeadManTimer(final int account, final long accountId) {
        this.account = account;
        this.accountId = accountId;
    }

    long timeoutNs() {
        return timeoutNs;
    }

    boolean coversFirm() {
        return coversFirm;
    }

    void set(final long newTimeoutNs, final boolean isForFirm) {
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
