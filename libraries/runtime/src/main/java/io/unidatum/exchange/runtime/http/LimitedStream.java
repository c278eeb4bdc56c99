package io.unidatum.exchange.runtime.http;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reports the bytes that are read to a limit, which ends the stream by throwing. */
final class LimitedStream extends FilterInputStream {
    private final Limit limit;

    @FunctionalInterface
    interface Limit {
        void onRead(int bytes) throws ResponseTooLargeException;
    }

    LimitedStream(final InputStream source, final Limit limit) {
        super(source);
        this.limit = limit;
    }

    @Override
    public int read() throws IOException {
        final int value = in.read();
        limit.onRead(value < 0 ? 0 : 1);
        return value;
    }

    @Override
    public int read(final byte[] target, final int offset, final int length) throws IOException {
        final int count = in.read(target, offset, length);
        limit.onRead(Math.max(0, count));
        return count;
    }
}
