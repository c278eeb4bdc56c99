package io.unidatum.exchange.benchmarks.cluster;

import io.unidatum.exchange.benchmarks.LaunchedProcess;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A cluster whose members run as separate processes. */
public final class NodeCluster implements AutoCloseable {
    private final List<LaunchedProcess> nodes = new ArrayList<>();
    private final List<MemberEndpoints> members;

    /**
     * Starts the members.
     *
     * @param service {@link BenchmarkNode#EXCHANGE} or {@link BenchmarkNode#ECHO}.
     * @param frameLength the number of bytes that the echo service records per command.
     * @param more additional settings for every node.
     */
    public NodeCluster(
            final String service,
            final int size,
            final int frameLength,
            final Path folder,
            final Map<String, String> more)
            throws IOException {
        final int basePort = FreePorts.basePort(size);
        members = MemberEndpoints.parse(String.join(",", Collections.nCopies(size, "127.0.0.1")), basePort);
        for (int i = 0; i < size; i++) {
            final Map<String, String> settings = new HashMap<>(Map.of(
                    BenchmarkNode.SERVICE, service,
                    BenchmarkNode.MEMBER, Integer.toString(i),
                    BenchmarkNode.MEMBERS, Integer.toString(size),
                    BenchmarkNode.BASE_PORT, Integer.toString(basePort),
                    BenchmarkNode.FRAME_LENGTH, Integer.toString(frameLength),
                    BenchmarkNode.FOLDER, folder.resolve("node-" + i).toString()));
            settings.putAll(more);
            nodes.add(new LaunchedProcess("node", BenchmarkNode.class, settings, folder.resolve("node-" + i + ".txt")));
        }
    }

    public List<MemberEndpoints> members() {
        return members;
    }

    /** Returns the process ids, by name, of the nodes and of this process, the load generator. */
    public Map<String, Long> pids() {
        final Map<String, Long> pids = new HashMap<>();
        pids.put("load", ProcessHandle.current().pid());
        for (int i = 0; i < nodes.size(); i++) {
            pids.put("node-" + i, nodes.get(i).pid());
        }
        return pids;
    }

    /** Returns how much the first node has written. */
    WrittenBytes writtenBytes() throws IOException {
        return WrittenBytes.read(nodes.get(0).pid());
    }

    /** Throws if a node has exited. */
    public void check() throws IOException {
        for (final LaunchedProcess node : nodes) {
            node.check();
        }
    }

    @Override
    public void close() {
        nodes.forEach(LaunchedProcess::stop);
        nodes.forEach(LaunchedProcess::close);
    }
}
