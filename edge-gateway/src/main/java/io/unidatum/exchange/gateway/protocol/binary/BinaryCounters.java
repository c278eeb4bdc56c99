package io.unidatum.exchange.gateway.protocol.binary;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.LogoutReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/** Metrics of the binary port. Updated on the event loop and scraped from any thread. */
final class BinaryCounters {
    private final Metrics metrics;
    private final Counter commands;
    private final Counter outcomes;
    private final Counter events;
    private final Counter logons;
    private final Timer latency;
    private final Map<RejectCode, Counter> rejects = new EnumMap<>(RejectCode.class);
    private final Map<RejectReason, Counter> refusals = new EnumMap<>(RejectReason.class);
    private final Map<LogoutReason, Counter> logouts = new EnumMap<>(LogoutReason.class);

    BinaryCounters(final Metrics metrics, final IntSupplier sessions, final IntSupplier inFlight) {
        this.metrics = metrics;
        metrics.gauge("exchange_gateway_binary_sessions", "Binary sessions that are logged on", sessions::getAsInt);
        metrics.gauge(
                "exchange_gateway_binary_commands_under_way",
                "Commands of binary sessions in flight",
                inFlight::getAsInt);
        commands = metrics.counter("exchange_gateway_binary_commands_total", "Commands that binary sessions sent");
        outcomes = metrics.counter("exchange_gateway_binary_outcomes_total", "Outcomes sent to binary sessions");
        events = metrics.counter("exchange_gateway_binary_events_total", "Private events sent to binary sessions");
        logons = metrics.counter("exchange_gateway_binary_logons_total", "Logons of binary sessions");
        latency = metrics.latency(
                "exchange_gateway_binary_command_seconds", "From a command's last byte to its outcome, in the gateway");
        for (final RejectCode code : RejectCode.values()) {
            rejects.put(code, rejects(code.name()));
        }
        for (final LogoutReason reason : LogoutReason.values()) {
            logouts.put(
                    reason,
                    metrics.counter(
                            "exchange_gateway_binary_logouts_total",
                            "Binary sessions that ended, by reason",
                            "reason",
                            reason.name()));
        }
    }

    private Counter rejects(final String code) {
        return metrics.counter(
                "exchange_gateway_binary_rejects_total",
                "Rejected messages and commands of binary sessions, by code",
                "code",
                code);
    }

    void onCommands(final int count) {
        commands.increment(count);
    }

    void onOutcome(final RejectReason reason, final long durationNs) {
        outcomes.increment();
        if (reason != RejectReason.NONE) {
            refusals.computeIfAbsent(reason, refused -> rejects(refused.name())).increment();
        }
        latency.record(durationNs, TimeUnit.NANOSECONDS);
    }

    void onEvents(final int count) {
        events.increment(count);
    }

    void onLogon() {
        logons.increment();
    }

    void onReject(final RejectCode code) {
        rejects.get(code).increment();
    }

    void onLogout(final LogoutReason reason) {
        logouts.get(reason).increment();
    }
}
