package io.unidatum.exchange.engine.state;

/** An account's dead-man timer, which {@link DeadManTimers} sets and schedules. */
public final class DeadManTimer implements Timed {
    public final int account;

    long timeoutNs;
    boolean coversFirm;

    private final long accountId;
    private int heapIndex = NOT_TIMED;

    DeadManTimer(final int account, final long accountId) {
        this.account = account;
        this.accountId = accountId;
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
