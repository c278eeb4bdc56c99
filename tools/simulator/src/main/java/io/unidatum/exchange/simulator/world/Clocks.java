package io.unidatum.exchange.simulator.world;

import io.unidatum.exchange.runtime.time.SteadyClock;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.HighResolutionClock;

/** Simulated replacements for clocks and random number generators. */
public final class Clocks {
    private Clocks() {}

    @Replaces(System.class)
    public static long nanoTime() {
        return World.get().scheduler.nowNs();
    }

    @Replaces(System.class)
    public static long currentTimeMillis() {
        return TimeUnit.NANOSECONDS.toMillis(machineNs());
    }

    @Replaces(Instant.class)
    public static Instant now() {
        return Instant.ofEpochSecond(0, machineNs());
    }

    @Replaces(HighResolutionClock.class)
    public static long epochNanos() {
        return machineNs();
    }

    /** Gives each simulated process its own clock in place of the JVM-wide one. */
    @Replaces(SteadyClock.class)
    public static long time(final SteadyClock clock) {
        final Host host = World.host();
        return TimeUnit.NANOSECONDS.toMillis(host.startWallNs + nanoTime() - host.startNs);
    }

    /** Returns a deterministic seed for a generator that was created without one. */
    public static long seed() {
        return World.get().random.nextLong();
    }

    @Replaces(ThreadLocalRandom.class)
    public static int nextInt(final ThreadLocalRandom unused) {
        return World.get().random.nextInt();
    }

    @Replaces(ThreadLocalRandom.class)
    public static int nextInt(final ThreadLocalRandom unused, final int bound) {
        return World.get().random.nextInt(bound);
    }

    @Replaces(ThreadLocalRandom.class)
    public static double nextDouble(final ThreadLocalRandom unused) {
        return World.get().random.nextDouble();
    }

    @Replaces(SecureRandom.class)
    public static long nextLong(final SecureRandom unused) {
        return seed();
    }

    @Replaces(SecureRandom.class)
    public static void nextBytes(final SecureRandom unused, final byte[] bytes) {
        World.get().random.nextBytes(bytes);
    }

    @Replaces(UUID.class)
    public static UUID randomUUID() {
        return new UUID(seed(), seed());
    }

    private static long machineNs() {
        return World.get().wallNs() + World.host().machine.clockOffsetNs;
    }
}
