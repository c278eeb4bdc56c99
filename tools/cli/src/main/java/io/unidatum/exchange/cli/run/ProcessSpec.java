package io.unidatum.exchange.cli.run;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Describes how to start, monitor and stop one process.
 *
 * @param stopStep the shutdown order: lower steps stop first, and processes in the same step stop together.
 * @param stopSignal the signal for a graceful stop: TERM or INT.
 * @param environment variables added to the inherited environment.
 * @param ready the readiness probe; it is polled from one thread and must return within seconds.
 */
public record ProcessSpec(
        String name,
        int stopStep,
        String stopSignal,
        List<String> command,
        Map<String, String> environment,
        Path log,
        BooleanSupplier ready) {}
