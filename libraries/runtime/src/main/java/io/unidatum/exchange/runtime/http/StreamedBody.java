package io.unidatum.exchange.runtime.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A response body stream whose reads fail after a deadline, unlike the JDK's, which can block indefinitely. Only one
 * thread may read it.
 */
final class StreamedBody extends InputStream implements BodySubscriber<InputStream> {
    /** Holds at most one chunk and the end marker, since the next chunk is requested only after one has been taken. */
    private final BlockingQueue<Chunk> chunks = new LinkedBlockingQueue<>();

    private final CompletableFuture<Subscription> subscription = new CompletableFuture<>();
    private final Duration timeout;
    private final long deadlineNs;
    private Iterator<ByteBuffer> buffers = Collections.emptyIterator();
    private ByteBuffer current = ByteBuffer.allocate(0);
    private boolean isAtEnd;
    private volatile boolean isReceived;
    private volatile IOException failure;

    private record Chunk(List<ByteBuffer> buffers, boolean isLast) {}

    StreamedBody(final Duration timeout) {
        this.timeout = timeout;
        deadlineNs = System.nanoTime() + timeout.toNanos();
    }

    @Override
    public CompletionStage<InputStream> getBody() {
        return CompletableFuture.completedFuture(this);
    }

    @Override
    public void onSubscribe(final Subscription newSubscription) {
        subscription.complete(newSubscription);
        newSubscription.request(1);
    }

    @Override
    public void onNext(final List<ByteBuffer> received) {
        chunks.add(new Chunk(received, false));
    }

    @Override
    public void onError(final Throwable cause) {
        if (failure == null && !isReceived) {
            failure = BoundedHttpClient.asIoException(cause);
            chunks.add(new Chunk(List.of(), true));
        }
    }

    @Override
    public void onComplete() {
        isReceived = true;
        chunks.add(new Chunk(List.of(), true));
    }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(current.get()) : -1;
    }

    @Override
    public int read(final byte[] target, final int offset, final int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        final int count = Math.min(length, current.remaining());
        current.get(target, offset, count);
        return count;
    }

    /** Closes the connection too, unless the whole body has been received. */
    @Override
    public void close() {
        if (!isReceived) {
            onError(new IOException("the response has been closed"));
            subscription.thenAccept(Subscription::cancel);
        }
    }

    private boolean fill() throws IOException {
        while (!current.hasRemaining()) {
            if (failure != null) {
                throw failure;
            } else if (buffers.hasNext()) {
                current = buffers.next();
            } else if (isAtEnd) {
                return false;
            } else {
                final Chunk chunk = take();
                buffers = chunk.buffers().iterator();
                isAtEnd = chunk.isLast();
                subscription.thenAccept(source -> source.request(1));
            }
        }
        return true;
    }

    private Chunk take() throws IOException {
        final long remainingNs = deadlineNs - System.nanoTime();
        try {
            final Chunk chunk = remainingNs > 0 || isReceived ? chunks.poll(remainingNs, TimeUnit.NANOSECONDS) : null;
            if (chunk == null) {
                throw BoundedHttpClient.timedOut(timeout);
            }
            return chunk;
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
