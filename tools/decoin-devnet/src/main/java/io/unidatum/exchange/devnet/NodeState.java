package io.unidatum.exchange.devnet;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's state: the chain, its optional data file, and the miner. Confined to one thread. */
final class NodeState implements AutoCloseable {
    /** This validator's address. Validators mine in address order, and this one sorts before its peers. */
    static final String VALIDATOR = "devnet-validator";

    private static final Logger LOGGER = LoggerFactory.getLogger(NodeState.class);
    private static final String VERSION = "devnet-1";

    private final DecoinDevnetContext context;
    private final DevnetFaults faults;
    private Chain chain;
    private ChainLog log;
    private final long startNs = System.nanoTime();
    private long busyUntilNs = startNs;
    private String reportedJam = "";

    NodeState(final DecoinDevnetContext context, final DevnetFaults faults) throws IOException {
        this.context = context;
        this.faults = faults;
        chain = genesis();
        log = context.dataFile == null ? null : ChainLog.open(context.dataFile, chain);
    }

    Chain chain() {
        return chain;
    }

    /** Discards the chain and mempool, as a restart of the real node does. */
    void restartFromGenesis() throws IOException {
        LOGGER.warn(
                "the node restarts from genesis: {} blocks are gone",
                chain.tip().index());
        chain = genesis();
        busyUntilNs = System.nanoTime();
        reportedJam = "";
        if (log != null) {
            log.close();
            Files.delete(context.dataFile);
            log = ChainLog.open(context.dataFile, chain);
        }
    }

    private Chain genesis() {
        return new Chain(context.blockCap(), context.maxTransactionsPerBlock, VALIDATOR);
    }

    Transaction post(final byte[] body) throws RefusedException, IOException {
        final Transaction transaction = TransactionParser.parse(body, context.systemTransfers);
        chain.accept(transaction);
        if (log != null) {
            log.append(transaction);
        }
        return transaction;
    }

    /** Mines a block if there are pending transactions that form a valid one. */
    void mine() throws IOException {
        final boolean isPeerBlock = (chain.tip().index() + 1) % (faults.peers() + 1) != 0;
        if (isPeerBlock && chain.isSigned()) {
            return;
        }
        final List<Transaction> candidate = isPeerBlock ? chain.peersCandidate() : chain.candidate();
        if (candidate.isEmpty() || busyForMs() > 0) {
            return;
        }
        final Optional<Chain.Jam> jam = chain.jamOf(candidate);
        if (jam.isPresent()) {
            report(jam.get());
            return;
        }
        final Block block = chain.mine(candidate, context.clockSeconds.getAsLong(), true);
        if (log != null) {
            log.append(block, isPeerBlock);
        }
        LOGGER.debug("mined height={} transactions={}", block.index(), candidate.size());
    }

    /**
     * Simulates work on the single-threaded node, which delays all other requests and the miner.
     *
     * @param workNs the duration of the work.
     * @return the time until it completes, in ms.
     */
    long work(final long workNs) {
        busyUntilNs = Math.max(busyUntilNs, System.nanoTime()) + workNs;
        return busyForMs();
    }

    /** Time until the simulated work completes, in ms. */
    long busyForMs() {
        return TimeUnit.NANOSECONDS.toMillis(busyUntilNs - System.nanoTime());
    }

    /** Builds the status response. {@code chain_height} is the number of blocks, one more than the tip's index. */
    ObjectNode status() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("node_id", VERSION)
                .put("chain_height", chain.tip().index() + 1)
                .put("pending_transactions", chain.mempool().size())
                .put("connected_peers", faults.peers())
                .put("is_mining", true)
                .put("difficulty", Block.DIFFICULTY)
                .put("version", VERSION)
                .put("uptime", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs))
                .put("blockchain_size", chain.transactionCount() + " transactions");
    }

    ArrayNode validators() {
        final ArrayNode validators = JsonNodeFactory.instance.arrayNode();
        validators.add(NodeJson.validator(VALIDATOR, context.stake()));
        for (int peer = 1; peer <= faults.peers(); peer++) {
            validators.add(NodeJson.validator("peer-" + peer, context.stake()));
        }
        return validators;
    }

    ArrayNode peers() {
        final ArrayNode peers = JsonNodeFactory.instance.arrayNode();
        for (int peer = 1; peer <= faults.peers(); peer++) {
            peers.addObject().put("address", "peer-" + peer).put("port", 8333);
        }
        return peers;
    }

    @Override
    public void close() throws IOException {
        if (log != null) {
            log.close();
        }
    }

    private void report(final Chain.Jam jam) {
        if (jam.overCap()) {
            work(TimeUnit.MILLISECONDS.toNanos(context.overCapStallMs));
        }
        if (!reportedJam.equals(jam.transactionId())) {
            reportedJam = jam.transactionId();
            LOGGER.error(
                    "block production is jammed, as it would be on the real node: {} transaction={} pending={}."
                            + " Only a restart from genesis helps",
                    jam.reason(),
                    jam.transactionId(),
                    chain.mempool().size());
        }
    }
}
