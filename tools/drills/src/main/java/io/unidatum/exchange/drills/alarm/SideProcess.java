package io.unidatum.exchange.drills.alarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Fault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs, for one case, an additional process that {@code exchange run} does not start. */
final class SideProcess implements Fault {
    private final RunningExchange exchange;
    private final String job;
    private final String address;
    private final String[] command;
    private Process process;

    private SideProcess(final RunningExchange exchange, final String portSetting, final String... command) {
        this.exchange = exchange;
        this.command = command;
        job = command[0];
        address = exchange.host() + ":" + exchange.setting(portSetting);
    }

    static SideProcess backups(final RunningExchange exchange) {
        return new SideProcess(exchange, "BACKUP_STATUS_PORT", "backups");
    }

    static SideProcess webhooks(final RunningExchange exchange) {
        final String gateway = exchange.restUrl(0);
        return new SideProcess(exchange, "WEBHOOKS_PORT", "webhooks", "--webhooks-gateway-url", gateway);
    }

    /** Returns the process's health, or a {@code MissingNode} if it does not respond. */
    JsonNode health() {
        return exchange.getJson("http://" + address + "/health");
    }

    /** Adds the process to the scrape targets. Prometheus reports it as down until it responds. */
    void watch() throws IOException {
        Files.writeString(targetFile(), "- labels: {job: " + job + "}\n  targets: ['" + address + "']\n");
    }

    @Override
    public String description() {
        return "exchange " + job + " runs";
    }

    @Override
    public void begin() {
        process = exchange.launch(exchange.dataFolder().resolve("logs/" + job + ".txt"), command);
    }

    @Override
    public void heal() {
        process.destroy();
        try {
            Files.deleteIfExists(targetFile());
            process.waitFor();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    private Path targetFile() {
        return exchange.dataFolder().resolveSibling("prometheus/targets/exchange-" + job + ".yml");
    }
}
