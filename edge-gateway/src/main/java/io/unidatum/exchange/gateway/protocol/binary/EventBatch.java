package io.unidatum.exchange.gateway.protocol.binary;

import java.util.Collection;

/**
 * The private events of one journal frame, for handover to the event loop.
 *
 * @param sequence the frame's last sequence.
 * @param isReloaded true if the view has instead been loaded at this sequence, and has skipped the events before it.
 */
record EventBatch(Collection<AccountFrames> accounts, long sequence, boolean isReloaded) {
    /** The encoded events of one account, with an EventsThrough marker after those of each command. */
    static final class AccountFrames {
        final Frames frames = new Frames();
        final long account;
        int events;
        boolean hasDeadManUpdate;
        boolean isMarked = true;

        AccountFrames(final long account) {
            this.account = account;
        }
    }
}
