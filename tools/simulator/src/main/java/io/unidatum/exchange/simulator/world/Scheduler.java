package io.unidatum.exchange.simulator.world;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/**
 * Owns simulated time and runs the threads of all simulated processes, one at a time. Time advances only between steps,
 * jumping directly to the next one that is due.
 *
 * <p>One real carrier thread runs all duty cycles in turn. A step that blocks midway must keep its stack, which in Java
 * 17 requires a real thread. The carrier therefore stays with that step, and another carrier takes over.
 */
public final class Scheduler {
    static final long FOREVER = Long.MAX_VALUE / 4;

    private static final int MIN_STEP_NS = 5_000;
    private static final int MAX_STEP_NS = 200_000;

    /**
     * The maximum time by which an idle thread may wake up late, as real threads do. Waking late lets the simulation
     * omit most idle cycles.
     */
    private static final int MAX_SLACK_NS = 20_000_000;

    private static final int LONG_WAIT_NS = 1_000_000;

    private final SplittableRandom random;
    private final List<Fiber> fibers = new ArrayList<>();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atNs).thenComparingLong(Event::number));
    private final Deque<Carrier> spare = new ArrayDeque<>();
    private final Semaphore ended = new Semaphore(0);

    private Fiber current;
    private long nowNs;
    private long eventCount;

    Scheduler(final SplittableRandom random) {
        this.random = random;
    }

    /** Returns the nanoseconds since the simulation began, excluding the time added by {@code World.skip}. */
    public long nowNs() {
        return nowNs;
    }

    /** Schedules an action that runs outside all processes. It must not block. */
    public void after(final long delayNs, final Runnable action) {
        events.add(new Event(nowNs + delayNs, eventCount++, action));
    }

    /**
     * Blocks the calling simulated thread until a condition holds or the timeout expires, and returns whether the
     * condition holds.
     */
    public boolean await(final BooleanSupplier condition, final long timeoutNs) {
        final Fiber self = current();
        final long deadlineNs = nowNs + Math.min(timeoutNs, FOREVER);
        while (!condition.getAsBoolean() && nowNs < deadlineNs) {
            self.condition = condition;
            self.wakeNs = deadlineNs;
            block();
            self.condition = null;
        }
        return condition.getAsBoolean();
    }

    /** Suspends the calling simulated thread for a time. */
    public void sleep(final long durationNs) {
        final Fiber self = current();
        self.wakeNs = nowNs + durationNs + stepNs();
        if (!self.isCycleOver) {
            block();
        } else if (durationNs >= LONG_WAIT_NS) {
            self.wakeNs += random.nextInt(MAX_SLACK_NS);
        }
    }

    /** Runs until no thread is left. */
    void run() {
        current = next();
        new Carrier().takeTurn();
        ended.acquireUninterruptibly();
    }

    Fiber current() {
        if (current.carrier != Thread.currentThread()) {
            throw new IllegalStateException("a thread outside the simulation runs simulated code");
        }
        return current;
    }

    /** Adds a simulated thread that calls {@code step} repeatedly until it returns false. */
    Fiber spawn(final Host host, final Thread thread, final long delayNs, final BooleanSupplier step) {
        final Fiber fiber = new Fiber(host, thread, step);
        fiber.wakeNs = nowNs + delayNs + stepNs();
        fibers.add(fiber);
        return fiber;
    }

    /** Returns the fiber that currently simulates the given thread, or null if the thread has ended. */
    Fiber fiberOf(final Thread thread) {
        for (int i = fibers.size() - 1; i >= 0; i--) {
            if (fibers.get(i).thread == thread) {
                return fibers.get(i);
            }
        }
        return null;
    }

    void park(final long timeoutNs) {
        final Fiber self = current();
        self.isParked = !self.hasPermit;
        self.hasPermit = false;
        sleep(self.isParked ? Math.min(timeoutNs, FOREVER) : 0);
    }

    void unpark(final Fiber fiber) {
        if (fiber.isParked) {
            fiber.wakeNs = Math.min(fiber.wakeNs, nowNs + stepNs());
        } else {
            fiber.hasPermit = true;
        }
    }

    /** Wakes the threads of a killed process, so that they terminate immediately. */
    void wakeAll(final Host host) {
        fibers.stream().filter(fiber -> fiber.host == host).forEach(fiber -> fiber.wakeNs = nowNs);
    }

    private long stepNs() {
        return random.nextInt(MIN_STEP_NS, MAX_STEP_NS);
    }

    private void block() {
        final Fiber self = current;
        if (self.host.isAlive()) {
            current = next();
            if (current != self) {
                final Carrier own = self.carrier;
                (current.carrier != null ? current.carrier : spare.isEmpty() ? new Carrier() : spare.pop()).takeTurn();
                own.turn.acquireUninterruptibly();
            }
        }
        if (!self.host.isAlive()) {
            throw new Killed();
        }
    }

    private Fiber next() {
        while (true) {
            Fiber first = null;
            long firstNs = Long.MAX_VALUE;
            for (final Fiber fiber : fibers) {
                if (fiber.condition != null && fiber.wakeNs > nowNs && fiber.condition.getAsBoolean()) {
                    fiber.wakeNs = nowNs;
                }
                final long dueNs = Math.max(fiber.wakeNs, fiber.host.pausedUntilNs);
                if (dueNs < firstNs) {
                    first = fiber;
                    firstNs = dueNs;
                }
            }
            if (events.isEmpty() || events.peek().atNs() > firstNs) {
                nowNs = Math.max(nowNs, firstNs);
                first.isParked = false;
                return first;
            }
            nowNs = Math.max(nowNs, events.peek().atNs());
            events.poll().action().run();
        }
    }

    private void step(final Fiber fiber) {
        boolean goesOn = false;
        try {
            fiber.isCycleOver = false;
            fiber.wakeNs = nowNs;
            goesOn = fiber.host.isAlive() && fiber.step.getAsBoolean();
        } catch (final Killed ex) {
            goesOn = false;
        } catch (final RuntimeException | Error ex) {
            fiber.isCycleOver = false;
            fiber.failure = ex;
        }
        if (fiber.wakeNs <= nowNs) {
            fiber.wakeNs = nowNs + stepNs();
        }
        if (!goesOn) {
            fiber.hasEnded = true;
            fibers.remove(fiber);
            if (fiber.caller != null) {
                unpark(fiber.caller);
            }
            if (fibers.stream().noneMatch(other -> other.host == fiber.host)) {
                fiber.host.release();
            }
        }
    }

    /** A simulated thread. */
    static final class Fiber {
        final Host host;
        final Thread thread;
        final BooleanSupplier step;

        /**
         * True if the current step has finished its work and will only idle. The idle call can then return immediately,
         * so that the fiber waits without occupying a carrier thread.
         */
        boolean isCycleOver;

        /** The fiber that is waiting for this one to end. */
        Fiber caller;

        boolean hasEnded;
        Throwable failure;
        private Carrier carrier;
        private BooleanSupplier condition;
        private long wakeNs;
        private boolean isParked;
        private boolean hasPermit;

        private Fiber(final Host host, final Thread thread, final BooleanSupplier step) {
            this.host = host;
            this.thread = thread;
            this.step = step;
        }
    }

    /** Unwinds the stack of a thread whose process is dead. */
    public static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    private record Event(long atNs, long number, Runnable action) {}

    /** A real thread on which the steps of simulated threads run. */
    private final class Carrier extends Thread {
        private final Semaphore turn = new Semaphore(0);

        Carrier() {
            super("simulation");
            setDaemon(true);
            start();
        }

        void takeTurn() {
            turn.release();
        }

        @Override
        public void run() {
            turn.acquireUninterruptibly();
            while (!fibers.isEmpty()) {
                final Fiber fiber = current;
                if (fiber.carrier != null) {
                    spare.push(this);
                    fiber.carrier.takeTurn();
                    turn.acquireUninterruptibly();
                    continue;
                }
                fiber.carrier = this;
                step(fiber);
                fiber.carrier = null;
                if (fibers.isEmpty()) {
                    spare.forEach(Carrier::takeTurn);
                    ended.release();
                } else {
                    current = next();
                }
            }
        }
    }
}
