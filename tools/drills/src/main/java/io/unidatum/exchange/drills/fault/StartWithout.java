package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.Processes;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Restarts processes while one node is suspended, so that requests to it time out. Each process must connect to the
 * other nodes automatically.
 */
public final class StartWithout implements Fault {
    private static final Duration RESTARTED = Duration.ofSeconds(60);
    /** This matches the exchange's start timeout, because start-up speed is not under test. */
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(180);

    private final RunningExchange exchange;
    private final Pause silence;
    private final String node;
    private final List<String> started;

    /**
     * Creates the fault.
     *
     * @param node the node to suspend.
     * @param started the processes to restart: the first instances of gateway, ledger or market-data.
     */
    public StartWithout(final RunningExchange exchange, final String node, final List<String> started) {
        this.exchange = exchange;
        this.node = node;
        this.started = List.copyOf(started);
        silence = new Pause(exchange, "it does not answer", node);
    }

    @Override
    public String description() {
        return node + " does not answer, and " + String.join(", ", started) + " are started again";
    }

    @Override
    public void begin() {
        silence.begin();
        final Processes processes = exchange.processes();
        final List<Long> pids = started.stream().map(processes::pid).toList();
        processes.kill(started);
        for (int i = 0; i < started.size(); i++) {
            processes.awaitRestart(started.get(i), pids.get(i), RESTARTED);
        }
    }

    @Override
    public void check(final Verdict verdict) {
        final List<String> wrong = new ArrayList<>();
        for (final String name : started) {
            Await.problems(name + " serves", READY_TIMEOUT, () -> serves(name))
                    .forEach(problem -> wrong.add(description() + ": " + problem));
        }
        verdict.check("processes that are started while a node does not answer find the others", wrong);
    }

    @Override
    public void heal() {
        silence.heal();
    }

    private boolean serves(final String name) {
        return switch (name) {
            case "gateway" -> exchange.health().path("accepting_orders").asBoolean();
            case "ledger" -> "UP".equals(exchange.ledgerHealth().path("status").asText());
            default -> "UP".equals(exchange.marketDataHealth(0).path("status").asText());
        };
    }
}
