package io.unidatum.exchange.benchmarks.engine;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Measures the current thread's CPU time, wall time and heap allocation between start and stop. */
final class CpuTime {
    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private long cpu;
    private long wall;
    private long bytes;

    void start() {
        bytes = threads.getCurrentThreadAllocatedBytes();
        wall = System.nanoTime();
        cpu = threads.getCurrentThreadCpuTime();
    }

    void stop() {
        cpu = threads.getCurrentThreadCpuTime() - cpu;
        wall = System.nanoTime() - wall;
        bytes = threads.getCurrentThreadAllocatedBytes() - bytes;
    }

    /** Returns the CPU time in ns. */
    long cpu() {
        return cpu;
    }

    /** Returns the wall time in ns. */
    long wall() {
        return wall;
    }

    /** Returns the number of bytes allocated on the heap. */
    long bytes() {
        return bytes;
    }
}
