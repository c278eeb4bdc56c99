package io.unidatum.exchange.gateway.binary;

import java.io.ByteArrayOutputStream;
import java.util.Collection;

/** Private events of one journal frame, which ends at the sequence, on their way to the event loop. */
record EventBatch(Collection<AccountFrames> accounts, long sequence) {
    /** What the sessions of an account are sent: its events, and how far that is everything. */
    static final class AccountFrames {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        final long account;
        int events;

        AccountFrames(final long account) {
            this.account = account;
        }

        void add(final byte[] frame, final int length) {
            bytes.write(frame, 0, length);
            events++;
        }
    }
}
