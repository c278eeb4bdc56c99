package io.unidatum.exchange.benchmarks.cluster;

import io.unidatum.exchange.benchmarks.LaunchedProcess;
import io.unidatum.exchange.node.BenchmarkNode;
import io.unidatum.exchange.node.FreePorts;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The members of one cluster, each a process. */
public final class NodeCluster implements AutoCloseable {
    private final List<LaunchedProcess> nodes = new ArrayList<>();
    private final List<MemberEndpoints> members;

    /**
     * Starts them.
     *
     * @param service {@link BenchmarkNode#EXCHANGE} or {@link BenchmarkNode#ECHO}.
     * @param frameLength what an echo has recorded for each command, bytes.
     * @param more settings of each node.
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

    /** {@return where they listen} */
    public List<MemberEndpoints> members() {
        return members;
    }

    /** The pids by name of the cluster's processes and of this one, which is the load. */
    public Map<String, Long> pids() {
        final Map<String, Long> pids = new HashMap<>();
        pids.put("load", ProcessHandle.current().pid());
        for (int i = 0; i < nodes.size(); i++) {
            pids.put("node-" + i, nodes.get(i).pid());
        }
        return pids;
    }

    /** Fails if a node has ended. */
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
