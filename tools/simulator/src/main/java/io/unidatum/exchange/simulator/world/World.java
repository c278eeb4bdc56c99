package io.unidatum.exchange.simulator.world;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * One simulated run, with its clock, random source, network and processes. Only one world can run at a time in each
 * {@link Rewriter}.
 */
public final class World {
    private static World running;

    public final Scheduler scheduler;
    public final SimulatedNetwork network;
    public final ConsensusMessages messages = new ConsensusMessages();
    public final SlowEntry slowEntry = new SlowEntry();

    /**
     * The methods that are disabled in this run. The {@link Rewriter} makes each return a constant instead of running
     * its body.
     */
    public final Set<String> removedMethods = new HashSet<>();

    final SplittableRandom random;
    final List<Host> hosts = new ArrayList<>();

    private final long startWallNs;
    private final BiConsumer<SimulatedMachine, String> log;
    private long skippedNs;
    private long hash;

    /** Creates a world whose {@code log} receives the log lines of all its processes. */
    public World(final long seed, final Instant start, final BiConsumer<SimulatedMachine, String> log) {
        this.log = log;
        random = new SplittableRandom(seed);
        scheduler = new Scheduler(random.split());
        network = new SimulatedNetwork(this, random.split());
        startWallNs = TimeUnit.SECONDS.toNanos(start.getEpochSecond());
    }

    static World get() {
        return running;
    }

    /**
     * Returns whether a method is disabled in this run. Rewritten code calls this on entry to each removable method.
     */
    public static boolean isRemoved(final String method) {
        return running.removedMethods.contains(method);
    }

    /** The process of the calling thread. */
    static Host host() {
        return running.scheduler.current().host;
    }

    /** Runs a script in a process of its own, and then kills all processes. */
    public void run(final Runnable script) {
        running = this;
        start(new SimulatedMachine("drill"), () -> {
            try {
                script.run();
            } finally {
                List.copyOf(hosts).forEach(Host::kill);
            }
        });
        scheduler.run();
    }

    /** Starts a process. */
    public Host start(final SimulatedMachine machine, final Runnable main) {
        final Host host = new Host(this, machine);
        hosts.add(host);
        host.run(main);
        return host;
    }

    /** Returns the simulated wall-clock time in ns since the epoch, without any machine's clock offset. */
    public long wallNs() {
        return startWallNs + scheduler.nowNs() + skippedNs;
    }

    /**
     * Advances the wall clock and cluster time. The nodes see the gap as missed heartbeats and hold an election.
     * Timeouts within a process use the scheduler's time and are unaffected.
     */
    public void skip(final long durationNs) {
        skippedNs += durationNs;
    }

    public long skippedNs() {
        return skippedNs;
    }

    /** Returns a hash of all packets sent so far and their send times. */
    public long hash() {
        return hash;
    }

    void addToHash(final long value) {
        hash = (Long.rotateLeft(hash, 29) ^ value) * 0x9E3779B97F4A7C15L;
    }

    void log(final String line) {
        log.accept(host().machine, line);
    }
}
