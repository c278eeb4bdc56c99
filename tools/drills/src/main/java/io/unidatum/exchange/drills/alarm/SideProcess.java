package io.unidatum.exchange.drills.alarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Fault;
import io.unidatum.exchange.driver.FreePorts;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Runs, for one case, an additional process that {@code exchange run} does not start. */
final class SideProcess implements Fault {
    private final RunningExchange exchange;
    private final PrometheusServer prometheus;
    private final String job;
    private final String address;
    private final String[] command;
    private final Map<String, String> environment = new HashMap<>();
    private Process process;

    private SideProcess(final AlarmTestExchange target, final String port, final String... command) {
        exchange = target.exchange();
        prometheus = target.prometheus();
        this.command = command;
        job = command[0];
        address = exchange.host() + ":" + port;
    }

    static SideProcess backups(final AlarmTestExchange target) {
        return new SideProcess(target, target.exchange().setting("BACKUP_STATUS_PORT"), "backups");
    }

    static SideProcess webhooks(final AlarmTestExchange target) {
        final String gateway = target.exchange().restUrl(0);
        final String port = target.exchange().setting("WEBHOOKS_PORT");
        return new SideProcess(target, port, "webhooks", "--webhooks-gateway-url", gateway);
    }

    static SideProcess secondAccounts(final AlarmTestExchange target) {
        final String port = Integer.toString(FreePorts.contiguous(1));
        return new SideProcess(target, port, "accounts", "--instance", "1", "--accounts-port", port);
    }

    /** Sets a variable, as a secret setting requires. */
    SideProcess with(final String name, final String value) {
        environment.put(name, value);
        return this;
    }

    /** Returns the process's health, or a {@code MissingNode} if it does not respond. */
    JsonNode health() {
        return exchange.getJson("http://" + address + "/health");
    }

    /** Adds the process to the scrape targets. */
    void watch() throws IOException {
        prometheus.watch(job, address);
    }

    @Override
    public String description() {
        return "exchange " + job + " runs";
    }

    @Override
    public void begin() {
        process = exchange.launch(exchange.dataFolder().resolve("logs/" + job + ".txt"), environment, command);
    }

    /** Kills the process, and leaves it among the scrape targets. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void heal() {
        prometheus.forget(job);
        process.destroy();
        process.onExit().join();
    }
}
