package io.unidatum.exchange.simulator.world;

import java.nio.MappedByteBuffer;
import java.nio.channels.Channel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntConsumer;
import org.agrona.CloseHelper;
import org.agrona.UnsafeApi;

/** A simulated process. */
public final class Host {
    final SimulatedMachine machine;
    final long startWallNs;
    final long startNs;
    final List<Channel> files = new ArrayList<>();
    final List<MappedByteBuffer> mappings = new ArrayList<>();

    /** Maps the process's file channels and memory mappings to their files, if the page cache tracks them. */
    final Map<Object, CachedFile> cachedFiles = new IdentityHashMap<>();

    /** The process's HTTP handlers, by path. */
    final Map<String, Callable<Object>> pages = new HashMap<>();

    int statusPort;
    int memberId = -1;
    IntConsumer onPeerEnded;
    long pausedUntilNs;
    long uncountedMessages;

    /** Whether the service is repeating the frame of a {@link SlowEntry}. */
    boolean isRepeatingFrame;

    private final World world;
    private boolean isAlive = true;

    Host(final World world, final SimulatedMachine machine) {
        this.world = world;
        this.machine = machine;
        startWallNs = world.wallNs() + machine.clockOffsetNs;
        startNs = world.scheduler.nowNs();
    }

    public boolean isAlive() {
        return isAlive;
    }

    /** Starts another thread in this process. */
    public void run(final Runnable task) {
        Threads.start(this, new Thread(task), 0);
    }

    /** Suspends the process for a time, like SIGSTOP followed by SIGCONT. */
    public void pause(final long durationNs) {
        if (isAlive) {
            pausedUntilNs = world.scheduler.nowNs() + durationNs;
        }
    }

    /** Kills the process like SIGKILL, leaving its files as they are. */
    public void kill() {
        if (isAlive) {
            isAlive = false;
            pausedUntilNs = 0;
            world.hosts.remove(this);
            world.network.closeAll(this);
            world.scheduler.wakeAll(this);
            Surroundings.notifyPeersOfExit(this);
        }
    }

    /** Kills the process without notifying its peers, and may discard the machine's unflushed writes. */
    public void cutPower() {
        onPeerEnded = null;
        kill();
        machine.pageCache.losePower(world.random);
    }

    /** Releases the process's files and mappings after its last thread has ended. */
    void release() {
        kill();
        CloseHelper.quietCloseAll(files);
        mappings.forEach(UnsafeApi::invokeCleaner);
        files.clear();
        cachedFiles.clear();
        mappings.clear();
    }
}
