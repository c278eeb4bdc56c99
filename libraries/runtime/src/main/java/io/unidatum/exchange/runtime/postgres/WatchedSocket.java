package io.unidatum.exchange.runtime.postgres;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;

/** A socket that tells other threads how long its current read or write has been blocked. */
final class WatchedSocket extends Socket {
    private volatile long blockedSinceNs;
    private volatile boolean isBlocked;

    /** Returns the duration of the call in progress, or 0 if there is none. */
    long blockedNs() {
        return isBlocked ? System.nanoTime() - blockedSinceNs : 0;
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read(final byte[] bytes, final int offset, final int length) throws IOException {
                beginCall();
                try {
                    return in.read(bytes, offset, length);
                } finally {
                    isBlocked = false;
                }
            }
        };
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return new FilterOutputStream(super.getOutputStream()) {
            @Override
            public void write(final byte[] bytes, final int offset, final int length) throws IOException {
                beginCall();
                try {
                    out.write(bytes, offset, length);
                } finally {
                    isBlocked = false;
                }
            }
        };
    }

    private void beginCall() {
        blockedSinceNs = System.nanoTime();
        isBlocked = true;
    }
}
