package io.unidatum.exchange.gateway.ops.health;

import io.unidatum.exchange.runtime.health.HealthStatus;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the health of one component, with at most one request in flight. A refused connection marks it as down
 * immediately. Other failures must occur twice in a row, because the host may only be busy. Run by one thread; readable
 * from any.
 */
final class Probe<T> {
    private static final Logger LOGGER = LoggerFactory.getLogger(Probe.class);
    private static final long TIMEOUT_MS = 1_500;

    private final String name;
    private final Supplier<CompletionStage<ProbeResult<T>>> check;
    private volatile boolean isInFlight;
    private volatile int consecutiveFailures;
    private volatile ProbeResult<T> result = new ProbeResult<>(HealthStatus.UNKNOWN, null, "not probed yet");

    Probe(final String name, final Supplier<CompletionStage<ProbeResult<T>>> check) {
        this.name = name;
        this.check = check;
    }

    /** Creates a probe that always reports NOT_CONFIGURED. */
    static <T> Probe<T> notConfigured(final String name) {
        final Probe<T> probe = new Probe<>(name, null);
        probe.result = ProbeResult.of(HealthStatus.NOT_CONFIGURED);
        return probe;
    }

    ProbeResult<T> result() {
        return result;
    }

    void poll() {
        if (check == null || isInFlight) {
            return;
        }
        isInFlight = true;
        try {
            check.get()
                    .toCompletableFuture()
                    .orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .whenComplete(this::onResponse);
        } catch (final RuntimeException ex) {
            onResponse(null, ex);
        }
    }

    private void onResponse(final ProbeResult<T> response, final Throwable failure) {
        if (failure == null) {
            consecutiveFailures = 0;
            update(response);
        } else {
            final Throwable cause = rootCause(failure);
            consecutiveFailures++;
            if (consecutiveFailures > 1
                    || cause instanceof ConnectException && !(cause.getCause() instanceof UnknownHostException)) {
                update(ProbeResult.down(
                        cause instanceof TimeoutException
                                ? "no answer within " + TIMEOUT_MS + " ms"
                                : String.valueOf(cause.getMessage())));
            }
        }
        isInFlight = false;
    }

    private void update(final ProbeResult<T> now) {
        if (now.status() != result.status()) {
            LOGGER.info("event=component_health component={} status={} reason={}", name, now.status(), now.problem());
        }
        result = now;
    }

    private static Throwable rootCause(final Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && cause.getCause() != cause && !(cause instanceof ConnectException)) {
            cause = cause.getCause();
        }
        return cause;
    }
}
