package io.unidatum.exchange.gateway.protocol.binary;

import java.io.ByteArrayOutputStream;
import java.util.Collection;

/** The private events of one journal frame, for handover to the event loop. The sequence is the frame's last. */
record EventBatch(Collection<AccountFrames> accounts, long sequence) {
    /** The encoded events of one account, with an EventsThrough marker after those of each command. */
    static final class AccountFrames {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        final long account;
        int events;
        boolean areEventsMissing;
        boolean isMarked = true;

        AccountFrames(final long account) {
            this.account = account;
        }

        void add(final byte[] frame, final int length) {
            bytes.write(frame, 0, length);
            events++;
        }
    }
}
