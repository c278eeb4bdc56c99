package io.unidatum.exchange.custody.blocks;

import io.unidatum.exchange.custody.deposits.DepositRecords;
import io.unidatum.exchange.custody.payments.PaymentOutcomes;
import io.unidatum.exchange.custody.payments.UndonePayments;
import io.unidatum.exchange.custody.session.AgreedBlock;
import io.unidatum.exchange.custody.session.DoubtRecords;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scans a network's blocks in order. Not thread safe.
 *
 * <p>A block's records and the scan height are committed in one transaction, so each block is recorded exactly once. A
 * reorg shows as a mismatch with the stored block hashes, and the scanner then rolls back to the common ancestor.
 */
public final class BlockScanner {
    private static final Logger LOGGER = LoggerFactory.getLogger(BlockScanner.class);

    /** The number of blocks per step while catching up. */
    private static final int MAX_BLOCKS = 32;

    /** A reorg this deep needs an operator. The depth exceeds Ethereum's time to finality. */
    private static final int MAX_REORG_DEPTH = 1_000;

    /** A step ends after this time, so that health is updated while blocks are slow to read. */
    private static final long MAX_STEP_NS = TimeUnit.SECONDS.toNanos(10);

    private static final String DISAGREE = "disagree";
    private static final String BEHIND = "behind";
    private static final String SCAN = "SELECT first_hash, next_height FROM network_scans WHERE network = ?";
    private static final String BLOCK = """
            INSERT INTO network_blocks VALUES (?, ?, ?)
            ON CONFLICT (network, height) DO UPDATE SET hash = excluded.hash""";
    private static final String ADVANCE = """
            UPDATE network_scans SET next_height = ?, updated_at = clock_timestamp()
            WHERE network = ? AND next_height = ?""";

    private final NetworkSession session;
    private final String name;
    private final Network first;
    private final BlockRecords records;
    private final TreeMap<Long, String> hashes = new TreeMap<>();
    private long nextHeight;
    private boolean upToDate;
    private long lastIndexedAccount;
    private boolean hasAllAddresses;
    private boolean hasUndonePayments;

    /** Resumes at the recorded height. A new scan starts at {@code first_block} if set, or else after the tip. */
    public BlockScanner(final NetworkSession session) throws SQLException, NodeException {
        this.session = session;
        name = session.name();
        records = new BlockRecords(session);
        first = session.nodes().first();
        final String chain = session.nodes().chain();
        if (session.list(SCAN, row -> row.getLong(2)).isEmpty()) {
            begin(chain);
        }
        final String known = session.list(SCAN, row -> row.getString(1)).get(0);
        // Nodes that have pruned the genesis block report only the chain id, which cannot be compared with a genesis
        // hash.
        final String id = session.settings().id();
        final boolean isComparable = !known.equals(id) && (!chain.equals(id) || known.contains(":"));
        if (isComparable && !chain.equals(known)) {
            throw new IllegalStateException("this is another chain than before: its first block is " + chain + ", not "
                    + known + ". Give a new chain a name of its own in NETWORKS_FILE");
        }
        nextHeight = session.list(SCAN, row -> row.getLong(2)).get(0);
        session.list(
                        "SELECT height, hash FROM network_blocks WHERE network = ? AND height < ?",
                        row -> Map.entry(row.getLong(1), row.getString(2)),
                        nextHeight)
                .forEach(block -> hashes.put(block.getKey(), block.getValue()));
    }

    public long nextHeight() {
        return nextHeight;
    }

    /** Whether the last step reached the chain tip. */
    public boolean isUpToDate() {
        return upToDate;
    }

    /** Whether a reorg has reopened payments, which only a new session reads from the vault. */
    public boolean hasUndonePayments() {
        return hasUndonePayments;
    }

    /** Reads some blocks, and returns the amount of work done. */
    public int doWork(final Head head) throws SQLException, NodeException {
        if (!hasAllAddresses && !recordAddresses()) {
            return 1;
        }
        int read = 0;
        boolean mayContinue = true;
        final long beganNs = System.nanoTime();
        while (mayContinue && read < MAX_BLOCKS && nextHeight <= head.height()) {
            final List<List<Block>> run =
                    session.nodes().run(nextHeight, (int) Math.min(MAX_BLOCKS, head.height() - nextHeight + 1));
            if (run.isEmpty()) {
                session.waits(DISAGREE, "the nodes disagree about block " + nextHeight + ": one of them lacks it");
                break;
            }
            int accepted = 0;
            while (accepted < run.size() && accept(run.get(accepted))) {
                accepted++;
            }
            read += accepted;
            mayContinue = accepted == run.size() && System.nanoTime() - beganNs < MAX_STEP_NS;
        }
        upToDate = nextHeight > head.height() && isSame(head);
        if (head.height() - nextHeight > MAX_BLOCKS) {
            session.waits(
                    BEHIND, Plural.of(head.height() - nextHeight, "block has", "blocks have") + " not been read yet");
        } else {
            session.alerts().clear(BEHIND);
        }
        return read;
    }

    /** Records some missing deposit addresses, and returns whether all are known, so that no deposit is missed. */
    private boolean recordAddresses() throws SQLException {
        lastIndexedAccount =
                session.database().byIndex(connection -> session.addresses().complete(connection, lastIndexedAccount));
        hasAllAddresses = lastIndexedAccount == 0;
        if (!hasAllAddresses) {
            session.waits(BEHIND, "blocks are read once the deposit addresses of all accounts are recorded");
        }
        return hasAllAddresses;
    }

    private void begin(final String chain) throws SQLException, NodeException {
        final Long given = session.settings().firstBlock();
        final long start = given == null ? session.nodes().head().height() + 1 : given;
        final FlowRecords flows = new FlowRecords(session);
        flows.add(FlowRecords.opening(session, start - 1), Map.of());
        session.database().transact(connection -> {
            flows.record(connection, start - 1);
            return Sql.change(
                    connection,
                    "INSERT INTO network_scans (network, first_hash, next_height) VALUES (?, ?, ?)",
                    name,
                    chain,
                    start);
        });
    }

    private boolean accept(final List<Block> versions) throws SQLException, NodeException {
        final String parent = hashes.get(nextHeight - 1);
        if (parent != null && !parent.equals(versions.get(0).parent())) {
            rollBack();
            return false;
        }
        if (!session.database().transact(connection -> record(connection, versions))) {
            // Nodes disagree briefly during any reorg.
            session.waits(DISAGREE, "the nodes disagree about block " + nextHeight + ": if this lasts, one is wrong");
            return false;
        }
        session.alerts().clear(DISAGREE);
        hashes.put(nextHeight++, versions.get(0).hash());
        hashes.headMap(nextHeight - MAX_REORG_DEPTH).clear();
        return true;
    }

    /** Checks the tip's hash, to detect a reorg that leaves the height unchanged. */
    private boolean isSame(final Head head) throws SQLException, NodeException {
        final String known = hashes.get(head.height());
        if (known == null || known.equals(head.hash()) || isOnChain(head.height())) {
            return true;
        }
        rollBack();
        return false;
    }

    private boolean isOnChain(final long height) throws NodeException {
        return first.hash(height).equals(Optional.of(hashes.get(height)));
    }

    private void rollBack() throws SQLException, NodeException {
        long fork = nextHeight;
        while (hashes.containsKey(fork - 1) && !isOnChain(fork - 1)) {
            fork--;
        }
        if (hashes.size() >= MAX_REORG_DEPTH && fork <= hashes.firstKey()) {
            throw new IllegalStateException("the chain has replaced all of its newest " + hashes.size()
                    + " blocks: find out what happened. To accept its present history, delete the network's rows in"
                    + " network_blocks");
        }
        final long from = fork;
        final int affected = session.database().transact(connection -> {
            hasUndonePayments |= UndonePayments.rollBack(connection, name, from);
            Sql.change(connection, "DELETE FROM network_blocks WHERE network = ? AND height >= ?", name, from);
            Sql.change(connection, "DELETE FROM network_flows WHERE network = ? AND block_height >= ?", name, from);
            advance(connection, from);
            CoinRecords.rollBack(connection, name, from);
            DoubtRecords.rollBack(connection, name, from);
            return DepositRecords.rollBack(connection, name, from);
        });
        LOGGER.warn(
                "event=blocks_replaced network={} blocks={} from={} deposits={}",
                name,
                nextHeight - from,
                from,
                affected);
        nextHeight = from;
        hashes.tailMap(from, true).clear();
    }

    /** Returns false, and records nothing, if the nodes disagree on the block as a whole. */
    private boolean record(final Connection connection, final List<Block> versions) throws SQLException {
        final Optional<AgreedBlock> agreed = records.compare(connection, versions);
        if (agreed.isEmpty()) {
            return false;
        }
        records.record(connection, agreed.get());
        PaymentOutcomes.seal(connection, session, agreed.get(), versions);
        Sql.change(connection, BLOCK, name, nextHeight, versions.get(0).hash());
        Sql.change(
                connection,
                "DELETE FROM network_blocks WHERE network = ? AND height <= ?",
                name,
                nextHeight - MAX_REORG_DEPTH);
        advance(connection, nextHeight + 1);
        return true;
    }

    private void advance(final Connection connection, final long to) throws SQLException {
        if (Sql.change(connection, ADVANCE, to, name, nextHeight) != 1) {
            throw new SQLException("the scan height of " + name + " was changed externally; resuming from it");
        }
    }
}
