package io.unidatum.exchange.runtime.trace;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * Tells OpenTelemetry of some requests, step by step. A trace's id is the request id of the command that the request
 * became, which the journal and PostgreSQL carry, too: so no process has to hand anything on to the next, and each
 * chooses the same requests by itself.
 *
 * <p>Thread safe. Steps are told when they are over; sending them is for a thread of its own with a bounded queue,
 * which drops what an absent receiver does not take.
 */
public final class Tracing implements AutoCloseable {
    /** Tells nobody. */
    public static final Tracing OFF = new Tracing(TraceSettings.OFF, null, null);

    private static final int QUEUE = 2_048;
    private static final Duration SEND_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(10);
    private static final long CLOSE_SECONDS = 5;
    /** Any odd number: the root's id must not be the request id's own half. */
    private static final long ROOT_SALT = 0x9e37_79b9_7f4a_7c15L;

    private final TraceSettings settings;
    private final SdkTracerProvider provider;
    private final Tracer tracer;
    private final RequestIds ids;
    private long secondNs = System.nanoTime();
    private int toldThisSecond;

    private Tracing(final TraceSettings settings, final RequestIds ids, final SdkTracerProvider provider) {
        this.settings = settings;
        this.ids = ids;
        this.provider = provider;
        this.tracer = provider == null ? null : provider.get("exchange");
    }

    /** Starts to trace, if it is wanted. A trace shows the name of the process beside each step. */
    public static Tracing launch(final String process, final TraceSettings settings) {
        if (settings.endpoint() == null) {
            return OFF;
        }
        final OtlpHttpSpanExporter exporter = OtlpHttpSpanExporter.builder()
                .setEndpoint(settings.endpoint().toString())
                .setTimeout(SEND_TIMEOUT)
                .build();
        final RequestIds ids = new RequestIds();
        return new Tracing(
                settings,
                ids,
                SdkTracerProvider.builder()
                        .setResource(Resource.builder()
                                .put("service.name", "exchange-" + process)
                                .build())
                        .setIdGenerator(ids)
                        .addSpanProcessor(BatchSpanProcessor.builder(exporter)
                                .setMaxQueueSize(QUEUE)
                                .setScheduleDelay(SEND_INTERVAL)
                                .build())
                        .build());
    }

    /** Whether anything is traced; if not, nobody need ask further. */
    public boolean isOn() {
        return tracer != null;
    }

    /** Whether a request is one of those that are traced: the same answer in each process. */
    public boolean isTraced(final long requestIdHigh, final long requestIdLow) {
        return tracer != null
                && Long.remainderUnsigned(requestIdLow, settings.oneIn()) == 0
                && (requestIdHigh | requestIdLow) != 0;
    }

    /** Tells of a step of a traced request. */
    public synchronized void tell(final long requestIdHigh, final long requestIdLow, final Step step) {
        if (!isTraced(requestIdHigh, requestIdLow) || !isWithinLimit()) {
            return;
        }
        final String traceId = TraceId.fromLongs(requestIdHigh, requestIdLow);
        final String rootId = SpanId.fromLong((requestIdHigh ^ requestIdLow) * ROOT_SALT | 1);
        final SpanBuilder builder = tracer.spanBuilder(step.name()).setAllAttributes(step.attributes());
        if (step.isRoot()) {
            ids.next(traceId, rootId);
            builder.setNoParent().setSpanKind(SpanKind.SERVER);
        } else {
            ids.next(traceId, null);
            builder.setParent(Context.root()
                    .with(Span.wrap(SpanContext.createFromRemoteParent(
                            traceId, rootId, TraceFlags.getSampled(), TraceState.getDefault()))));
        }
        final Instant now = Instant.now();
        final long nowNs = TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano();
        final long monotonicNs = System.nanoTime();
        builder.setStartTimestamp(nowNs - (monotonicNs - step.startNs()), TimeUnit.NANOSECONDS)
                .startSpan()
                .end(nowNs - (monotonicNs - step.endNs()), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        if (provider != null) {
            provider.shutdown().join(CLOSE_SECONDS, TimeUnit.SECONDS);
        }
    }

    private boolean isWithinLimit() {
        final long nowNs = System.nanoTime();
        if (nowNs - secondNs >= TimeUnit.SECONDS.toNanos(1)) {
            secondNs = nowNs;
            toldThisSecond = 0;
        }
        return ++toldThisSecond <= settings.maxPerSecond();
    }
}
