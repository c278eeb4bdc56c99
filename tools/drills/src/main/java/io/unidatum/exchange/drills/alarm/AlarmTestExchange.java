package io.unidatum.exchange.drills.alarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.Processes;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.ExternalCommands;
import io.unidatum.exchange.drills.fault.Fault;
import io.unidatum.exchange.drills.fault.Kill;
import io.unidatum.exchange.drills.fault.SlowDisks;
import io.unidatum.exchange.drills.fault.SteppedClocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/** The exchange on which alert cases inject faults and perform runbook steps. Not thread safe. */
public final class AlarmTestExchange implements AutoCloseable {
    /** The prerequisites that a case can have. */
    public enum Need {
        /** Disks that can be frozen or filled. */
        DISKS,
        /** Clocks that can be set. */
        CLOCKS,
        /** Disks with adjustable write delays. */
        SLOW_DISKS,
        /** A development Ethereum node. */
        ETHEREUM,
        /** A program that can dump the exchange's PostgreSQL. */
        BACKUPS,
        /** HAProxy, and OpenSSL for its certificate. */
        HAPROXY,
        NODE_EXPORTER,
        BLACKBOX_EXPORTER,
        ETCD
    }

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final RunningExchange exchange;
    private final PrometheusServer prometheus;
    private final Path disks;
    private final SteppedClocks clocks;
    private final SlowDisks slowDisks;
    private final Consumer<String> notes;
    private final Deque<Fault> faults = new ArrayDeque<>();

    /**
     * Wraps a running exchange and its fault injectors.
     *
     * @param disks the parent folder of the nodes' mount points, or null.
     * @param clocks the nodes' adjustable clocks, or null.
     * @param slowDisks the nodes' adjustable write delays, or null.
     */
    public AlarmTestExchange(
            final RunningExchange exchange,
            final PrometheusServer prometheus,
            final Path disks,
            final SteppedClocks clocks,
            final SlowDisks slowDisks,
            final Consumer<String> notes) {
        this.exchange = exchange;
        this.prometheus = prometheus;
        this.disks = disks;
        this.clocks = clocks;
        this.slowDisks = slowDisks;
        this.notes = notes;
    }

    /** Returns whether a prerequisite is available. */
    public boolean has(final Need need) {
        return switch (need) {
            case DISKS -> disks != null;
            case CLOCKS -> clocks != null;
            case SLOW_DISKS -> slowDisks != null;
            case ETHEREUM -> exchange.ethereum().isPresent();
            case BACKUPS -> LedgerCases.canDump(exchange);
            case HAPROXY -> ExternalCommands.tryToRun("haproxy -v") && ExternalCommands.tryToRun("openssl version");
            case NODE_EXPORTER -> ExternalCommands.tryToRun("prometheus-node-exporter --version");
            case BLACKBOX_EXPORTER -> ExternalCommands.tryToRun("prometheus-blackbox-exporter --version");
            case ETCD -> ExternalCommands.tryToRun("etcd --version");
        };
    }

    /** Returns a view of the same exchange for one case. It heals only the faults that it has begun. */
    AlarmTestExchange withOwnFaults(final Consumer<String> caseNotes) {
        return new AlarmTestExchange(exchange, prometheus, disks, clocks, slowDisks, caseNotes);
    }

    RunningExchange exchange() {
        return exchange;
    }

    PrometheusServer prometheus() {
        return prometheus;
    }

    /** Creates a folder that is deleted with the drill's other files. */
    Path newFolder(final String prefix) throws IOException {
        return Files.createTempDirectory(exchange.dataFolder().getParent(), prefix);
    }

    /** Restarts the gateway with additional settings, and waits until it accepts orders. */
    void restartGateway(final Map<String, String> settings) {
        restart("gateway", settings);
        awaitHealthField(exchange::health, "/accepting_orders", "true");
    }

    Path disks() {
        return disks;
    }

    Path dataOf(final String node) {
        return disks == null
                ? exchange.dataFolder().resolve(node)
                : disks.resolve(node).resolve("data");
    }

    SteppedClocks clocks() {
        return clocks;
    }

    SlowDisks slowDisks() {
        return slowDisks;
    }

    String leader() {
        return exchange.cluster().leader(TIMEOUT);
    }

    String follower() {
        return exchange.cluster().followers(TIMEOUT).get(0);
    }

    void begin(final Fault fault) {
        faults.push(fault);
        fault.begin();
    }

    /** Kills the only instance of a process, which stays down until the fault is healed. */
    void killOnly(final String process) {
        begin(new Kill(exchange, "the only one", List.of(process)));
    }

    /** Heals all active faults in reverse order, even if some of them fail to heal. */
    void heal() {
        final List<AutoCloseable> repairs = new ArrayList<>();
        faults.forEach(fault -> repairs.add(fault::heal));
        faults.clear();
        CloseHelper.closeAll(repairs);
    }

    void healLast() {
        faults.pop().heal();
    }

    /** Restarts a process with additional settings. */
    void restart(final String process, final Map<String, String> settings) {
        final Processes processes = exchange.processes();
        processes.addSettings(process, settings);
        // A fault may have ended the process, in which case the launcher is about to start it again.
        Await.until(process + " is running", TIMEOUT, () -> processes.all().containsKey(process));
        final long pid = processes.pid(process);
        processes.terminate(process);
        processes.awaitRestart(process, pid, TIMEOUT);
    }

    void note(final String text) {
        notes.accept(text);
    }

    /** Waits until a field of a process's {@code /health} contains the given text. */
    void awaitHealthField(final Health health, final String field, final String part) {
        try {
            Await.until(
                    "/health says '" + part + "' under " + field,
                    TIMEOUT,
                    () -> health.fetch().at(field).asText().contains(part));
        } catch (final IllegalStateException ex) {
            throw new IllegalStateException(ex.getMessage() + "; it says '" + health.fetch() + "'", ex);
        }
        notes.accept("/health says: "
                + health.fetch().at(field).asText().lines().findFirst().orElse(""));
    }

    /** Waits until a process's log contains the given text. */
    void awaitLogged(final String process, final String part) {
        final Path log = exchange.dataFolder().resolve("logs").resolve(process + ".log");
        Await.until(log + " has '" + part + "'", TIMEOUT, () -> Files.readString(log)
                .contains(part));
        notes.accept("the log of " + process + " says: " + part);
    }

    /** Runs an operator command, checks its exit code and prints the first lines of its output. */
    void operate(final int expectedExit, final String... arguments) {
        exchange.run(expectedExit, arguments).lines().limit(4).forEach(line -> notes.accept("  " + line));
    }

    @Override
    public void close() {
        heal();
    }

    /** Fetches a process's {@code /health}. */
    @FunctionalInterface
    interface Health {
        JsonNode fetch();
    }
}
