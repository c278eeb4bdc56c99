package io.unidatum.exchange.drills;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.anvil.Quirk;
import io.unidatum.exchange.anvil.TransientErrors;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Fault;
import io.unidatum.exchange.drills.judge.ChainJudge;
import io.unidatum.exchange.drills.load.ChainLoad;
import io.unidatum.exchange.drills.load.ChainLoad.Transfer;
import io.unidatum.exchange.drills.load.NonStandardDeposits;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.math.BigInteger;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Deposits and withdraws ether and tokens while faults are injected, and checks that each transfer is credited or paid
 * exactly once. Deposits also come from random contracts and non-standard tokens, and the nodes imitate the quirks of
 * other Ethereum clients. This is the random part of {@code chains}.
 */
final class ChainsDrill implements AutoCloseable {
    private static final int TAKEOVER = 10;

    /** The number of the power cut fault; all other faults have lower numbers. */
    private static final int POWER_CUT = 11;

    private static final int CONFIRMATIONS = 8;
    private static final int MAX_REORG_DEPTH = 5;
    private static final int REPLACE_AFTER_S = 5;
    private static final Duration HEALED = Duration.ofSeconds(60);
    private static final Duration SETTLED = Duration.ofMinutes(5);
    private static final int NODE_FAULT_S = 5;
    private static final int PAYMENTS_PER_AWKWARD_ROUND = 5;
    private static final int QUIET_DEPOSITS = 20;
    private static final long POLL_MS = 5;
    private static final long CREDITED_WITHIN_MS = 1_000;

    private final DrillTargets targets;
    private final RunningExchange exchange;
    private final EthereumDevnet node;
    private final List<FaultyNode> nodes;
    private final LedgerQueries database;
    private final ScheduledExecutorService miner = Executors.newSingleThreadScheduledExecutor();
    private final CustodyFaults processes;
    private final Random random;
    private final DrillConsole console;

    private ChainsDrill(final DrillTargets targets, final EthereumDevnet node, final DrillConsole console)
            throws IOException {
        this.targets = targets;
        exchange = targets.exchange();
        this.node = node;
        nodes = List.of(new FaultyNode(node), new FaultyNode(node));
        database = new LedgerQueries(exchange);
        processes = new CustodyFaults(exchange, console);
        random = new Random(targets.seed());
        this.console = console;
    }

    @Override
    public void close() {
        miner.shutdownNow();
        nodes.forEach(FaultyNode::close);
    }

    /** Injects every fault but power cuts, while this percentage of all requests to the nodes fails. */
    static DrillRun.Play withRandomFaults(final int payments, final int errorPercent) {
        return play(payments, IntStream.range(0, POWER_CUT).boxed().toList(), errorPercent);
    }

    static DrillRun.Play withPowerCuts(final int payments) {
        return play(payments, List.of(POWER_CUT), 0);
    }

    private static DrillRun.Play play(final int payments, final List<Integer> faultKinds, final int errorPercent) {
        return (targets, folder, console) -> {
            // Use a separate node: the exchange's own node stalls for seconds whenever it saves such a busy chain.
            try (EthereumDevnet node =
                            EthereumDevnet.launch(EthereumDevnet.program(null).orElseThrow());
                    ChainsDrill drill = new ChainsDrill(targets, node, console)) {
                return drill.run(payments, faultKinds, errorPercent);
            }
        };
    }

    private DrillOutcome run(final int payments, final List<Integer> faultKinds, final int errorPercent)
            throws Exception {
        final NonStandardDeposits awkward = prepare();
        final long sequence = database.sequence();
        final ChainLoad load = new ChainLoad(exchange, node, payments);
        final ExecutorService thread = Executors.newSingleThreadExecutor();
        final List<Integer> kinds = new ArrayList<>(faultKinds);
        final List<Quirk> quirks = new ArrayList<>(List.of(Quirk.values()));
        Collections.shuffle(quirks, random);
        final TransientErrors errors = TransientErrors.ofEthereum(errorPercent, targets.seed());
        nodes.forEach(each -> each.failAtRandom(errors));
        int faults = 0;
        try {
            final Future<?> done = thread.submit(() -> send(load, awkward));
            while (!done.isDone()) {
                Collections.shuffle(kinds, random);
                for (final int kind : kinds) {
                    imitate(quirks.get(faults % quirks.size()));
                    TimeUnit.SECONDS.sleep(3 + random.nextInt(8));
                    fail(kind);
                    faults++;
                }
            }
            done.get();
        } finally {
            thread.shutdownNow();
        }
        nodes.forEach(FaultyNode::imitate);
        nodes.forEach(each -> each.failAtRandom(TransientErrors.NONE));
        console.line(sendAgain(load) + " deposits were dropped by the chain and sent again");
        final Verdict verdict = new Verdict();
        final long paused = database.number(
                "SELECT count(*) FROM deposits WHERE asset_id = " + NonStandardDeposits.Token.PAUSES.assetId());
        verdict.check("a token is not credited while it is paused", paused == 0, paused + " deposits were credited");
        unpause(awkward);
        new ChainJudge(exchange, node, SETTLED).judge(load, awkward, sequence, verdict);
        verdict.counted();
        // An exchange that has failed may never come to rest, and the wait for that would hide the verdict.
        if (verdict.isClean()) {
            judgeCreditDelays(verdict);
        }
        console.figure("passing_errors", errors.count(), "requests");
        console.figure("faults", faults, "faults");
        console.figure(
                "raised",
                database.number("SELECT count(*) FROM network_payouts WHERE cardinality(transaction_ids) > 1"),
                "withdrawals");
        console.figure("held", database.number("SELECT count(*) FROM held_items_open"), "items");
        console.figure("lost", verdict.lost(), "payments");
        console.figure("doubled", verdict.doubled(), "payments");
        return console.verdict(verdict, "Everybody was credited and paid once.");
    }

    private void judgeCreditDelays(final Verdict verdict) throws Exception {
        final List<Long> delaysMs = creditDelays();
        verdict.check(
                "a deposit is credited within 1 s of the block that makes it certain",
                delaysMs.stream()
                        .filter(ms -> ms > CREDITED_WITHIN_MS)
                        .map(ms -> ms + " ms")
                        .toList());
        console.figure("credited_after_median", delaysMs.get(QUIET_DEPOSITS / 2), "ms");
        console.figure("credited_after_worst", delaysMs.get(QUIET_DEPOSITS - 1), "ms");
    }

    /** Sends both loads from one thread, because they share a sender's nonces. */
    private static Void send(final ChainLoad load, final NonStandardDeposits awkward)
            throws IOException, InterruptedException {
        for (int sent = 1; sent <= load.transfers().size(); sent++) {
            load.send(sent);
            if (sent % PAYMENTS_PER_AWKWARD_ROUND == 0) {
                awkward.send();
            }
        }
        return null;
    }

    /** Unpauses the token and resets the retry backoff, which has grown to minutes by now. */
    private void unpause(final NonStandardDeposits awkward) throws IOException, SQLException {
        awkward.unpause();
        database.execute("UPDATE held_items SET attempts = 1 WHERE kind = 'deposit'");
        database.execute("UPDATE network_doubts SET attempts = 0, retry_at = now()");
    }

    /** Makes a randomly chosen node imitate a client quirk until the next fault is over. */
    private void imitate(final Quirk quirk) {
        final int which = random.nextInt(nodes.size());
        console.line("node " + which + " imitates " + quirk);
        nodes.forEach(FaultyNode::imitate);
        nodes.get(which).imitate(quirk);
    }

    /** Configures the ledger adapter with two nodes, and starts mining one block per second. */
    private NonStandardDeposits prepare() throws IOException {
        node.call("anvil_loadState", exchange.ethereum().orElseThrow().call("anvil_dumpState"));
        final NonStandardDeposits awkward =
                new NonStandardDeposits(node, account -> ChainLoad.address(exchange, account), targets.seed());
        final ObjectMapper mapper = new ObjectMapper();
        final JsonNode networks = mapper.readTree(exchange.networksFile().toFile());
        final ObjectNode network = (ObjectNode) networks.get(0);
        network.put("confirmations", CONFIRMATIONS).put("replace_after_s", REPLACE_AFTER_S);
        network.putArray("nodes")
                .add(nodes.get(0).url().toString())
                .add(nodes.get(1).url().toString());
        final ArrayNode assets = (ArrayNode) network.get("assets");
        assets.forEach(asset -> ((ObjectNode) asset).put("sweep_minimum", 0));
        for (final NonStandardDeposits.Token token : NonStandardDeposits.Token.values()) {
            exchange.run(0, "admin", "create-asset", Integer.toString(token.assetId()), token.name());
            token.addTo(assets);
        }
        mapper.writeValue(exchange.networksFile().toFile(), networks);
        node.mine(CONFIRMATIONS);
        node.call("evm_setAutomine", false);
        miner.scheduleAtFixedRate(this::mine, 1, 1, TimeUnit.SECONDS);
        processes.killAll();
        return awkward;
    }

    /** Mines one block. Anvil's own timer is not used, because it loses blocks during a reorg. */
    private void mine() {
        try {
            synchronized (node) {
                node.mine(1);
            }
        } catch (final IOException ex) {
            console.line("no block was made: " + ex.getMessage());
        }
    }

    private void fail(final int kind) throws IOException, InterruptedException {
        switch (kind) {
            case 0 -> processes.killActiveAdapter();
            case 1 -> processes.killVault();
            case 2 -> processes.kill("leader", List.of(exchange.cluster().leader(HEALED)));
            case 3, 4 -> {
                final int blocks = 2 + random.nextInt(MAX_REORG_DEPTH - 1);
                console.line("the chain replaces its newest " + blocks + " blocks, and drops pending transactions");
                synchronized (node) {
                    node.call("anvil_reorg", blocks, List.of());
                    node.call("anvil_dropAllTransactions");
                }
            }
            case 5 -> {
                console.line("the gas price rises tenfold");
                final BigInteger price =
                        new BigInteger(node.call("eth_gasPrice").asText().substring(2), 16);
                node.call(
                        "anvil_setNextBlockBaseFeePerGas",
                        "0x" + price.multiply(BigInteger.TEN).toString(16));
            }
            case TAKEOVER -> processes.takeOver();
            case POWER_CUT -> {
                final Fault cut = MachineFaults.powerCut(targets);
                cut.begin();
                console.line(cut.description());
                cut.heal();
                Await.until("healthy after the power cut", SETTLED, exchange::isHealthy);
            }
            default -> {
                final int which = random.nextInt(nodes.size());
                final FaultyNode.Fault fault = FaultyNode.Fault.values()[kind - 6];
                console.line(
                        "node " + which + " " + fault.name().toLowerCase(Locale.ROOT) + " for " + NODE_FAULT_S + " s");
                nodes.get(which).fault(fault);
                TimeUnit.SECONDS.sleep(NODE_FAULT_S);
                nodes.get(which).fault(null);
            }
        }
    }

    /** Resends the deposits that the chain dropped, as customers would, and returns their number. */
    private int sendAgain(final ChainLoad load) throws IOException {
        node.call("anvil_dropAllTransactions");
        final List<Transfer> missing = new ArrayList<>(load.transfers());
        missing.removeAll(Set.copyOf(load.onChain().values()));
        for (final Transfer transfer : missing) {
            load.deposit(transfer);
        }
        Await.until("the chain has all deposits", SETTLED, () -> load.onChain()
                .values()
                .containsAll(missing));
        return missing.size();
    }

    /** Measures, without faults, the delay from a deposit's final confirmation to its credit in the ledger. */
    private List<Long> creditDelays() throws Exception {
        Await.until(
                "all ordinary deposits are swept",
                SETTLED,
                () -> database.number("SELECT count(*) FROM network_deposits"
                                + " WHERE state = 'credited' AND swept_height IS NULL AND account_id < "
                                + NonStandardDeposits.FIRST_ACCOUNT)
                        == 0);
        miner.shutdown();
        miner.awaitTermination(HEALED.toSeconds(), TimeUnit.SECONDS);
        final ChainLoad load = new ChainLoad(exchange, node, QUIET_DEPOSITS);
        final List<Long> delaysMs = new ArrayList<>();
        for (final Transfer deposit : load.transfers()) {
            final long before = database.number("SELECT count(*) FROM deposits");
            load.deposit(deposit);
            node.mine(CONFIRMATIONS - 1);
            TimeUnit.MILLISECONDS.sleep(CREDITED_WITHIN_MS + random.nextInt(500));
            node.mine(1);
            final long beginNs = System.nanoTime();
            while (database.number("SELECT count(*) FROM deposits") == before
                    && System.nanoTime() - beginNs < HEALED.toNanos()) {
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            }
            delaysMs.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs));
        }
        delaysMs.sort(null);
        return delaysMs;
    }
}
