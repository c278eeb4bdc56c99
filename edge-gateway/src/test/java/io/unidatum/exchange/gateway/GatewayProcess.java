package io.unidatum.exchange.gateway;

import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.node.FreePorts;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.awaitility.core.ConditionTimeoutException;

/** Runs a gateway in a separate process, which can be killed, suspended, and restarted on the same ports. */
public final class GatewayProcess implements AutoCloseable {
    private static final Duration START = Duration.ofSeconds(60);

    private final List<String> command;
    private final Path folder;
    private final Path log;
    private final int firstPort;
    private int starts;
    private Process process;

    /**
     * Prepares a gateway without starting it.
     *
     * @param postgresUrl the database of old orders.
     * @param readWait the timeout for reading old orders.
     * @param folder holds all of the gateway's files, because a killed process does not clean up.
     */
    public GatewayProcess(final Exchange exchange, final String postgresUrl, final Duration readWait, final Path folder) {
        final Path key = folder.resolve("gateway.key");
        try {
            exchange.cluster().gatewayKey().save(key);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        this.folder = folder;
        log = folder.resolve("gateway.log");
        firstPort = FreePorts.basePort(1);
        command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> argument.startsWith("--add-opens")
                        || argument.startsWith("-Daeron.")
                        || argument.startsWith("-XX:"))
                .forEach(command::add);
        command.addAll(List.of(
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                GatewayProcess.class.getName(),
                Integer.toString(exchange.cluster().members().get(0).firstPort()),
                key.toString(),
                Integer.toString(firstPort),
                exchange.feeds().get(0),
                postgresUrl,
                readWait.toString()));
    }

    @SuppressWarnings("try")
    public static void main(final String[] args) throws IOException {
        final int port = Integer.parseInt(args[2]);
        final GatewayContext ctx = new GatewayContext();
        ctx.members = MemberEndpoints.parse("127.0.0.1", Integer.parseInt(args[0]));
        ctx.key = Ed25519Key.load(Path.of(args[1]));
        ctx.restPort = port;
        ctx.webSocketPort = port + 1;
        ctx.testAccounts = true;
        ctx.apiMasterSecret = Exchange.MASTER_SECRET;
        ctx.aeronDirectoryName = args[6];

        ctx.neighbours.feeds = List.of(args[3]);
        ctx.neighbours.postgresUrl = args[4];
        ctx.neighbours.postgresUser = "postgres";

        ctx.limits.readWait = Duration.parse(args[5]);

        ctx.fix.port = port + 2;
        try (EdgeGateway gateway = EdgeGateway.launch(ctx)) {
            new ShutdownSignalBarrier().await();
        }
    }

    public int restPort() {
        return firstPort;
    }

    public int webSocketPort() {
        return firstPort + 1;
    }

    /** Returns the FIX order entry port. The next two ports serve market data and drop copies. */
    public int fixPort() {
        return firstPort + 2;
    }

    /** Starts the process and waits for an HTTP response of any status. */
    public void start() throws IOException {
        final List<String> own = new ArrayList<>(command);
        own.add(folder.resolve("aeron-" + starts++).toString());
        process = new ProcessBuilder(own)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        try {
            await().atMost(START)
                    .until(() -> !process.isAlive() || isListening(webSocketPort()) && isListening(restPort()));
        } catch (final ConditionTimeoutException ex) {
            throw new IllegalStateException("a gateway does not listen:\n" + Files.readString(log), ex);
        }
        if (!process.isAlive()) {
            throw new IllegalStateException("a gateway ended at its start:\n" + Files.readString(log));
        }
    }

    public boolean isRunning() {
        return process != null && process.isAlive();
    }

    /** Kills the process with SIGKILL. */
    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** Suspends the process, as the migration of a virtual machine would. */
    public void suspend(final Duration pause) throws IOException, InterruptedException {
        signal("STOP");
        TimeUnit.MILLISECONDS.sleep(pause.toMillis());
        signal("CONT");
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    private void signal(final String name) throws IOException, InterruptedException {
        // Use the shell's built-in, because a kill program is not installed everywhere.
        final int result = new ProcessBuilder("sh", "-c", "kill -s " + name + " " + process.pid())
                .start()
                .waitFor();
        if (result != 0) {
            throw new IOException("no signal " + name + " for " + process);
        }
    }

    private static boolean isListening(final int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (final IOException ex) {
            return false;
        }
    }
}
