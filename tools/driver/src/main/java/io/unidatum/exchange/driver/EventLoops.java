package io.unidatum.exchange.driver;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Starts and stops the Vert.x instance of a client. */
public final class EventLoops {
    private static final long CLOSE_TIMEOUT_S = 60;

    private EventLoops() {}

    /** Creates an instance with a single event loop, so that its handlers never run concurrently. */
    public static Vertx newVertx() {
        return Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1));
    }

    /** Closes an instance, and waits until its threads have stopped. */
    public static void close(final Vertx vertx) {
        vertx.close()
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(CLOSE_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
    }

    /** Describes why a connection or a request failed. */
    public static String reason(final Throwable thrown) {
        if (thrown instanceof TimeoutException) {
            return "no answer in time";
        }
        return thrown.getMessage() == null ? thrown.getClass().getSimpleName() : thrown.getMessage();
    }
}
