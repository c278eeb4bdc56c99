package io.unidatum.exchange.drills.alarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Fault;
import io.unidatum.exchange.driver.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** Runs a newly installed witness to which no site connects. */
final class WitnessHost implements Fault {
    private final RunningExchange exchange;
    private final PrometheusServer prometheus;
    private final Path folder;
    private final int port = FreePorts.contiguous(1);
    private Process witness;

    WitnessHost(final AlarmTestExchange target) throws IOException {
        exchange = target.exchange();
        prometheus = target.prometheus();
        folder = exchange.dataFolder().resolveSibling("witness");
        Files.createDirectories(folder.resolve("secrets"));
        Files.writeString(
                folder.resolve("secrets/promotion.secret"), UUID.randomUUID().toString());
    }

    JsonNode health() {
        return exchange.getJson("http://" + address() + "/health");
    }

    /** Adds the witness to the Prometheus scrape targets. */
    void watch() throws IOException {
        prometheus.watch("witness", address());
    }

    void enrol() {
        exchange.run(0, "witness", "--enrol", "--data-dir=" + folder, "--witness-port=" + port);
    }

    @Override
    public String description() {
        return "a new witness runs";
    }

    @Override
    public void begin() {
        witness = exchange.launch(
                exchange.dataFolder().resolve("logs/witness.txt"),
                "witness",
                "--data-dir=" + folder,
                "--witness-port=" + port);
    }

    @Override
    public void heal() {
        prometheus.forget("witness");
        witness.destroyForcibly().onExit().join();
    }

    private String address() {
        return exchange.host() + ":" + port;
    }
}
