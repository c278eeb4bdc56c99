package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs a Redis Sentinel that monitors the exchange's Redis server. */
public final class RedisSentinel implements AutoCloseable {
    private final String host;
    private final int port = FreePorts.contiguous(1);
    private final Process process;

    public RedisSentinel(final RunningExchange exchange, final Path folder) {
        host = exchange.host();
        final String server = ProcessHandle.of(exchange.processes().pid("redis"))
                .flatMap(redis -> redis.info().command())
                .orElseThrow(() -> new IllegalStateException("Redis does not run"));
        try {
            Files.createDirectories(folder);
            final Path file = folder.resolve("sentinel.conf");
            Files.writeString(
                    file,
                    String.join(
                            "\n",
                            "bind " + host,
                            "port " + port,
                            "dir " + folder,
                            "sentinel monitor exchange " + host + " "
                                    + exchange.ports().redis() + " 1",
                            "sentinel auth-pass exchange " + exchange.secret("redis.password"),
                            ""));
            process = new ProcessBuilder(server, file.toString(), "--sentinel")
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("sentinel.log").toFile())
                    .start();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** The address that it listens on, as HOST:PORT. */
    public String address() {
        return host + ":" + port;
    }

    @Override
    public void close() {
        process.destroy();
    }
}
