package io.unidatum.exchange.cli.operator.preflight;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import io.unidatum.exchange.cli.operator.backup.Program;
import io.unidatum.exchange.cli.running.RequiredPorts;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the machine's address, memory, open file limit, shared memory and clock. */
record MachineCheck(Set<HostProcess> parts, Findings findings) {
    private static final String ADDRESS = "address";
    private static final String MEMORY = "memory";
    private static final String CLOCK = "clock";
    private static final long GIB = 1L << 30;
    private static final long MIN_OPEN_FILES = 4_096;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    void address(final String bindHost, final MemberEndpoints member) {
        if (!RequiredPorts.isLocalAddress(bindHost)) {
            findings.fail(ADDRESS, "BIND_HOST=" + bindHost + " is not an address of this machine: correct it");
        } else {
            findings.ok(ADDRESS, bindHost + " is this machine's");
        }
        if (parts.contains(HostProcess.NODE) && !RequiredPorts.isLocalAddress(member.host())) {
            findings.fail(
                    ADDRESS,
                    "CLUSTER_HOSTS has member " + member.memberId() + " at " + member.host()
                            + ", which is not this machine: correct CLUSTER_MEMBER_ID");
        }
    }

    void memory(final boolean serverProfile, final Path shared) {
        final long total =
                ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize() / GIB;
        final int needed = parts.stream().mapToInt(HostProcess::serverGib).sum();
        if (!serverProfile) {
            findings.warn(MEMORY, "JVM_PROFILE=small is for trying things: set JVM_PROFILE=server in production");
        } else if (total < needed) {
            findings.fail(
                    MEMORY,
                    "these processes take up to " + needed + " GiB, and the machine has " + total
                            + ": move one to another host, or set JVM_PROFILE=small");
        } else {
            findings.ok(MEMORY, total + " GiB, and these processes take up to " + needed);
        }
        try {
            final FileStore store = Files.getFileStore(shared);
            final long free = store.getUsableSpace() / GIB;
            if (free < 2L * parts.size()) {
                findings.warn(
                        "shared memory",
                        shared + " has " + free + " GiB free: give it 2 GiB a process (mount -o remount,size=...)");
            } else {
                findings.ok("shared memory", free + " GiB free in " + shared);
            }
        } catch (final IOException ex) {
            findings.fail("shared memory", shared + " cannot be used: " + ex.getMessage());
        }
    }

    void files() {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
            final long max = unix.getMaxFileDescriptorCount();
            if (max < MIN_OPEN_FILES) {
                findings.fail("open files", "a process may open " + max + ": raise 'ulimit -n' (LimitNOFILE) to 65536");
            } else {
                findings.ok("open files", "a process may open " + max);
            }
        }
    }

    /** Checks clock synchronisation. Every host needs it, because a node with a wrong clock cannot lead. */
    void clock() throws InterruptedException {
        final String synced = outputOf("timedatectl", "show", "--property=NTPSynchronized", "--value");
        switch (synced) {
            case "yes" -> findings.ok(CLOCK, "it is synchronised");
            case "no" -> findings.fail(CLOCK, "it is not synchronised: install chrony");
            default -> findings.warn(CLOCK, "timedatectl does not say whether it is synchronised: check it");
        }
    }

    private static String outputOf(final String... command) throws InterruptedException {
        try {
            return Program.output(List.of(command), Map.of(), TIMEOUT).strip();
        } catch (final IOException ex) {
            return "";
        }
    }
}
