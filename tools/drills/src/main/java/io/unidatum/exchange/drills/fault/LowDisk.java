package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * Nearly fills the disks of some nodes. A single affected node must not affect service. With more, new orders must be
 * rejected with ORDER_ENTRY_SUSPENDED while reads and cancels continue, and order entry must resume automatically once
 * space is freed. No node may exit.
 */
public final class LowDisk implements Fault {
    /** The default free space to leave. It is less than Aeron requires by default to start a recording. */
    private static final int LEFT_MEGABYTES = 100;
    /** An account reserved for this fault's probe orders. */
    private static final long ACCOUNT = 1_099;

    private static final String REFUSAL = "ORDER_ENTRY_SUSPENDED";
    private static final int OK = 200;
    private static final int CREATED = 201;
    private static final Duration DETECTION_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration TAKEN_AGAIN = Duration.ofSeconds(60);

    private final RunningExchange exchange;
    private final List<String> nodes;
    private final Path disks;
    private final int leftMegabytes;
    private final List<Path> fillers = new ArrayList<>();
    private final Map<String, Long> pids = new TreeMap<>();
    private final List<String> wrong = new ArrayList<>();
    private String order;

    /** Creates the fault; {@code disks} contains a mounted {@link DiskImage} named after each node. */
    public LowDisk(final RunningExchange exchange, final List<String> nodes, final Path disks) {
        this(exchange, nodes, disks, LEFT_MEGABYTES);
    }

    /** Creates a fault that leaves {@code leftMegabytes} free on each node's {@link DiskImage} under {@code disks}. */
    public LowDisk(
            final RunningExchange exchange, final List<String> nodes, final Path disks, final int leftMegabytes) {
        this.exchange = exchange;
        this.nodes = List.copyOf(nodes);
        this.disks = disks;
        this.leftMegabytes = leftMegabytes;
    }

    @Override
    public String description() {
        return leftMegabytes + " MiB are left on the disk of " + String.join(", ", nodes);
    }

    @Override
    public void begin() {
        order = place().text("order_id");
        for (final String node : RunningExchange.NODES) {
            pids.put(node, exchange.processes().pid(node));
        }
        nodes.forEach(node -> fillers.add(DiskImage.fill(disks.resolve(node), leftMegabytes)));
    }

    @Override
    public void check(final Verdict verdict) {
        if (stopsService()) {
            await("an order is refused as " + REFUSAL, DETECTION_TIMEOUT, () -> REFUSAL.equals(place().errorCode()));
        }
        await(
                "an order can be read",
                DETECTION_TIMEOUT,
                () -> trader().get("/api/v1/orders/" + order).status() == OK);
        await(
                "an order can be cancelled",
                DETECTION_TIMEOUT,
                () -> trader().cancel(order).status() == OK);
        if (!stopsService()) {
            await("orders are taken", DETECTION_TIMEOUT, this::isTaken);
        }
    }

    @Override
    public void checkHealed(final Verdict verdict) {
        await("orders are accepted again", TAKEN_AGAIN, this::isTaken);
        pids.forEach((node, pid) -> {
            if (exchange.processes().pid(node) != pid) {
                wrong.add(node + " has ended");
            }
        });
        verdict.check(
                stopsService()
                        ? "nodes with little disk space refuse orders only, and accept them again later"
                        : "one node with little disk space affects nobody",
                wrong);
    }

    @Override
    public void heal() {
        fillers.forEach(filler -> Unchecked.run(() -> Files.deleteIfExists(filler)));
    }

    @Override
    public boolean stopsService() {
        return nodes.size() > 1;
    }

    private boolean isTaken() {
        final RestResponse response = place();
        return isAccepted(response)
                && trader().cancel(response.text("order_id")).status() == OK;
    }

    private RestResponse place() {
        return trader().place(Trader.limit("DEC/USD", "buy", "1", "90"));
    }

    private static boolean isAccepted(final RestResponse response) {
        return response.status() == OK || response.status() == CREATED;
    }

    private Trader trader() {
        return exchange.trader(ACCOUNT);
    }

    private void await(final String what, final Duration atMost, final Callable<Boolean> condition) {
        Await.problems(what, atMost, condition).forEach(problem -> wrong.add(description() + ": " + problem));
    }
}
