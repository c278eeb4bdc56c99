package io.unidatum.exchange.benchmarks.settlement;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.LaunchedProcess;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.devnet.DecoinDevnet;
import io.unidatum.exchange.devnet.DecoinDevnetContext;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs a development node with the timing of a real one, and logs its pauses. It ends with its standard input. */
public final class NodeProgram {
    private static final String URL = "NODE ";
    private static final String PAUSE = "PAUSE ";
    private static final int BLOCK_INTERVAL_MS = 2_000;
    private static final int MEDIAN_RESPONSE_MS = 6;
    private static final long START_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long POLL_MS = 50;

    private NodeProgram() {}

    public static void main(final String[] arguments) throws IOException {
        final DecoinDevnetContext ctx = new DecoinDevnetContext();
        ctx.port = 0;
        ctx.raisedStake = true;
        ctx.blockIntervalMs = BLOCK_INTERVAL_MS;
        ctx.transfersPerSecond = SettlementPart.POOLED.nodeRate(Settings.ofEnvironment());
        ctx.medianResponseMs = MEDIAN_RESPONSE_MS;
        try (DecoinDevnet node = DecoinDevnet.launch(ctx)) {
            Pause.watch(pause -> System.out.println(PAUSE + pause.endMs() + " " + pause.ms()));
            System.out.println(URL + node.url());
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    /** Starts this build's node, whichever build it serves, and returns its address. */
    static String start(final int rate, final Settings settings, final Path log, final Cleanup cleanup)
            throws IOException, InterruptedException {
        final Map<String, String> environment =
                Map.of("NODE_RATE", Integer.toString(rate), "JVM_PROFILE", settings.word("JVM_PROFILE", ""));
        final LaunchedProcess process =
                cleanup.add(new LaunchedProcess("decoin-devnet", NodeProgram.class, environment, log));
        final long startNs = System.nanoTime();
        while (lines(log, URL).isEmpty()) {
            process.check();
            if (System.nanoTime() - startNs > START_TIMEOUT_NS) {
                throw new IOException("the DeCoin node has not started: " + Files.readString(log));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
        return lines(log, URL).get(0);
    }

    /** Returns the pauses that a node has logged. */
    static List<Pause> pauses(final Path log) throws IOException {
        return lines(log, PAUSE).stream()
                .map(line -> line.split(" "))
                .map(fields -> new Pause(Long.parseLong(fields[0]), Long.parseLong(fields[1])))
                .toList();
    }

    private static List<String> lines(final Path log, final String prefix) throws IOException {
        final String text = Files.readString(log);
        // The last line may still be incomplete.
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }
}
