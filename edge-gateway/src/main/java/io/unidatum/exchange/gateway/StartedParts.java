package io.unidatum.exchange.gateway;

import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.BindException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the components that a gateway has started and closes them in reverse order. Only the closing methods are
 * thread safe.
 */
final class StartedParts implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(StartedParts.class);
    private static final long START_SECONDS = 20;

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Deque<Runnable> sessionPorts = new ConcurrentLinkedDeque<>();
    private final String host;
    private int usedLoops;

    /** Thrown when a port cannot be bound. The message names the port and its setting. */
    static final class PortTakenException extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        PortTakenException(final String message, final Throwable cause) {
            super(message, cause);
        }
    }

    StartedParts(final String host) {
        this.host = host;
    }

    <T extends AutoCloseable> T keep(final T part) {
        parts.push(part);
        return part;
    }

    <T> T keep(final T part, final Consumer<T> close) {
        parts.push(() -> close.accept(part));
        return part;
    }

    /**
     * Deploys a verticle and waits until it is listening.
     *
     * @return an idempotent action that closes the port ahead of the other components.
     * @throws PortTakenException if the port is taken.
     */
    Runnable deploy(
            final Vertx vertx, final Deployable verticle, final String name, final int port, final String setting) {
        return deployAll(vertx, List.of(verticle), name, port, setting);
    }

    /** Like {@link #deploy}, for verticles that share a port. They stop together, so their grace periods overlap. */
    Runnable deployAll(
            final Vertx vertx,
            final List<? extends Deployable> verticles,
            final String name,
            final int port,
            final String setting) {
        final Supplier<Deployable> instances = verticles.iterator()::next;
        EventLoops.skipTo(vertx, usedLoops);
        usedLoops += verticles.size();
        try {
            final String id = vertx.deployVerticle(instances, new DeploymentOptions().setInstances(verticles.size()))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(START_SECONDS, TimeUnit.SECONDS);
            final AtomicBoolean isOpen = new AtomicBoolean(true);
            final Runnable undeploy = () -> {
                if (isOpen.getAndSet(false)) {
                    await(vertx.undeploy(id), "closing " + name);
                }
            };
            return keep(undeploy, Runnable::run);
        } catch (final ExecutionException ex) {
            if (ex.getCause() instanceof BindException) {
                throw new PortTakenException(
                        name + " cannot listen on " + host + ":" + port + ": "
                                + ex.getCause().getMessage() + ". Set " + setting
                                + " to a free port or BIND_HOST to an address of this machine",
                        ex.getCause());
            }
            throw new IllegalStateException(name + " did not start", ex.getCause());
        } catch (final TimeoutException ex) {
            throw new IllegalStateException(name + " did not start within " + START_SECONDS + " s", ex);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while starting " + name, ex);
        }
    }

    /** Like {@link #deploy}, for a port on which clients hold sessions. */
    void deploySessionPort(
            final Vertx vertx, final Deployable verticle, final String name, final int port, final String setting) {
        sessionPorts.push(deploy(vertx, verticle, name, port, setting));
    }

    /** Ends all clients' sessions and closes their ports, as a shutdown does. Blocks until they are closed. */
    void closeSessionPorts() {
        sessionPorts.forEach(Runnable::run);
    }

    static void await(final Future<?> future, final String what) {
        try {
            future.toCompletionStage().toCompletableFuture().get(START_SECONDS, TimeUnit.SECONDS);
        } catch (final ExecutionException | TimeoutException ex) {
            LOGGER.warn("event=gateway_close_failed what={} reason={}", what, ex.toString());
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    boolean isClosed() {
        return closed.get();
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        LOGGER.info("event=gateway_closing");
        while (!parts.isEmpty()) {
            final AutoCloseable part = parts.pop();
            try {
                part.close();
            } catch (final Exception ex) {
                LOGGER.warn("event=gateway_close_failed part={} reason={}", part, ex.toString());
            }
        }
    }
}
