package io.unidatum.exchange.drills.alarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Fault;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Collectors;

/** Runs a standby that replicates the exchange, as a second site would. */
final class StandbyHost implements Fault {
    private final RunningExchange exchange;
    private final PrometheusServer prometheus;
    private final Path folder;
    private final MemberEndpoints own;
    private Process standby;

    StandbyHost(final AlarmTestExchange target) throws IOException {
        exchange = target.exchange();
        prometheus = target.prometheus();
        folder = exchange.dataFolder().resolveSibling("standby");
        own = new MemberEndpoints(0, exchange.host(), FreePorts.contiguous(MemberEndpoints.PORTS_PER_MEMBER));
        Files.createDirectories(folder.resolve("secrets"));
        Files.writeString(
                folder.resolve("secrets/promotion.secret"), UUID.randomUUID().toString());
    }

    JsonNode health() {
        return exchange.getJson("http://" + own.status() + "/health");
    }

    /** Adds the standby to the Prometheus scrape targets. */
    void watch() throws IOException {
        prometheus.watch("standby", own.status());
    }

    @Override
    public String description() {
        return "a standby follows";
    }

    @Override
    public void begin() {
        standby = exchange.launch(
                exchange.dataFolder().resolve("logs/standby.txt"),
                "standby",
                "--data-dir=" + folder,
                "--cluster-base-port=" + own.firstPort(),
                "--standby-of="
                        + exchange.members().stream().map(MemberEndpoints::host).collect(Collectors.joining(",")),
                "--standby-of-base-port=" + exchange.ports().first());
    }

    @Override
    public void heal() {
        prometheus.forget("standby");
        // A killed standby would leave its buffers in shared memory.
        standby.destroy();
        standby.onExit().join();
    }

    void kill() {
        standby.destroyForcibly().onExit().join();
    }
}
