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
 * Exports sampled requests as OpenTelemetry traces. The trace id is the command's request id, which the journal and
 * PostgreSQL also carry. No trace context has to be propagated, and every process samples the same requests
 * independently.
 *
 * <p>Thread safe. Spans are recorded after they end and exported by a background thread. Its bounded queue drops spans
 * while the collector is unavailable.
 */
public final class Tracing implements AutoCloseable {
    /** An instance that records nothing. */
    public static final Tracing OFF = new Tracing(TraceSettings.OFF, null, null);

    private static final int QUEUE = 2_048;
    private static final Duration SEND_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(10);
    private static final long CLOSE_SECONDS = 5;
    /** An arbitrary odd multiplier, so that the root span id is not simply half of the request id. */
    private static final long ROOT_SALT = 0x9e37_79b9_7f4a_7c15L;

    private final TraceSettings settings;
    private final SdkTracerProvider provider;
    private final Tracer tracer;
    private final RequestTraceIds ids;
    private long secondNs = System.nanoTime();
    private int spansThisSecond;

    private Tracing(final TraceSettings settings, final RequestTraceIds ids, final SdkTracerProvider provider) {
        this.settings = settings;
        this.ids = ids;
        this.provider = provider;
        this.tracer = provider == null ? null : provider.get("exchange");
    }

    /** Starts tracing, or returns {@link #OFF} if no endpoint is set. Spans are labelled with the process name. */
    public static Tracing launch(final String process, final TraceSettings settings) {
        if (settings.endpoint() == null) {
            return OFF;
        }
        final OtlpHttpSpanExporter exporter = OtlpHttpSpanExporter.builder()
                .setEndpoint(settings.endpoint().toString())
                .setTimeout(SEND_TIMEOUT)
                .build();
        final RequestTraceIds ids = new RequestTraceIds();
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

    /** Whether tracing is enabled. */
    public boolean isOn() {
        return tracer != null;
    }

    /** Whether a request is sampled. The result is the same in every process. */
    public boolean isTraced(final long requestIdHigh, final long requestIdLow) {
        return tracer != null
                && Long.remainderUnsigned(requestIdLow, settings.oneIn()) == 0
                && (requestIdHigh | requestIdLow) != 0;
    }

    /** Records a span if the request is sampled and the rate limit allows it. */
    public synchronized void recordSpan(final long requestIdHigh, final long requestIdLow, final TraceStep step) {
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
            spansThisSecond = 0;
        }
        return ++spansThisSecond <= settings.maxPerSecond();
    }
}
