package io.unidatum.exchange.marketdata;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Passes copies of the market data (images) from the market data thread to the Redis writer thread. The writer requests
 * each image, so at most one is pending. Changes made in the meantime are conflated into the next image. Thread safe.
 */
final class RedisMailbox {
    /** The kind of image that the writer needs. */
    enum Request {
        /** No image is needed, for example because the writer is busy or Redis is down. */
        NONE,
        /** The writer needs only the data that has changed since the previous image. */
        CHANGES,
        /**
         * The writer wants to rewrite all markets in Redis from scratch. The requested image starts that rewrite, and
         * later images continue it if the markets do not fit into one.
         */
        ALL
    }

    private final BlockingQueue<RedisImage> images = new ArrayBlockingQueue<>(1);
    private volatile Request request = Request.NONE;

    /** The writer's outstanding request. */
    Request request() {
        return request;
    }

    /** Requests an image and discards any that was supplied for an earlier request. */
    void requestImage(final Request wanted) {
        request = Request.NONE;
        images.clear();
        request = wanted;
    }

    /** Supplies the requested image. */
    void supply(final RedisImage image) {
        request = Request.NONE;
        images.offer(image);
    }

    /** Waits for an image. Returns null on timeout. */
    RedisImage take(final long timeoutMs) throws InterruptedException {
        return images.poll(timeoutMs, TimeUnit.MILLISECONDS);
    }
}
