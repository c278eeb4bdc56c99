package io.unidatum.exchange.network.ethereum;

import io.unidatum.exchange.network.AsyncRequest;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.NodeException.Kind;
import io.unidatum.exchange.network.RpcCall;
import io.unidatum.exchange.network.RpcReply;
import io.unidatum.exchange.network.ethereum.CallTraces.Trace;
import io.unidatum.exchange.network.ethereum.ReceiptReader.Receipt;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Reads a run of blocks from one node in two round trips: one batch for the blocks, then one for their receipts and one
 * for their traces at the same time. Those are requested by hash, since a reorg can change the block at a height.
 * Thread safe.
 */
final class BlockReader {
    /** Limits the gas in a run of blocks. This bounds memory, since each retained item costs thousands of gas. */
    private static final long MAX_GAS = 100_000_000;

    /**
     * The time limit for reading a run of blocks. If fallback requests make a run slow, it ends early so that the
     * caller can record the blocks read so far.
     */
    private static final long MAX_RUN_NS = TimeUnit.SECONDS.toNanos(10);

    private static final String BLOCK = "eth_getBlockByNumber";

    private final NetworkSettings settings;
    private final JsonRpc node;
    private final List<String> wallets;
    private final ReceiptReader receipts;

    /** The mean gas per block in the last run, used to estimate how many blocks fit into the next run's gas limit. */
    private volatile long gasPerBlock = 1;

    BlockReader(final NetworkSettings settings, final JsonRpc node, final List<String> wallets) {
        this.settings = settings;
        this.node = node;
        this.wallets = wallets;
        receipts = new ReceiptReader(settings);
    }

    List<Block> read(final long from, final int maximum, final boolean isTraced) throws NodeException {
        final List<BlockBody> bodies = bodies(from, Math.max(1, Math.min(maximum, MAX_GAS / gasPerBlock)));
        final List<String> hashes = bodies.stream()
                .filter(body -> !body.ids().isEmpty())
                .map(BlockBody::hash)
                .toList();
        final List<RpcReply<Optional<List<Receipt>>>> allReceipts;
        final List<RpcReply<Map<String, Trace>>> allTraces;
        try (AsyncRequest<List<RpcReply<Map<String, Trace>>>> tracing =
                new AsyncRequest<>(() -> traces(isTraced ? hashes : List.of()))) {
            allReceipts = receipts(hashes);
            allTraces = tracing.get();
        }
        final long beganNs = System.nanoTime();
        final List<Block> blocks = new ArrayList<>();
        for (final BlockBody body : bodies) {
            final BlockBuilder block = new BlockBuilder(settings, wallets);
            final int index = hashes.indexOf(body.hash());
            if (index >= 0) {
                final BlockDetails details = new BlockDetails(node, receipts, body);
                details.completeTransactions();
                details.completeReceipts(allReceipts.get(index));
                if (isTraced) {
                    details.completeTraces(allTraces.get(index));
                }
                details.addTo(block);
            }
            blocks.add(block.build(body));
            if (System.nanoTime() - beganNs > MAX_RUN_NS) {
                break;
            }
        }
        return blocks;
    }

    private List<BlockBody> bodies(final long from, final long count) throws NodeException {
        final JsonRpc.ResultReader<Optional<BlockBody>> reader = StreamedFields.nullable(BlockBody::read);
        final List<RpcCall> calls = LongStream.range(from, from + count)
                .mapToObj(height -> RpcCall.of(BLOCK, Quantity.of(height), true))
                .toList();
        final List<BlockBody> bodies = new ArrayList<>();
        long gas = 0;
        for (final RpcReply<Optional<BlockBody>> reply : node.nextBatch(reader, calls, BlockDetails.PROBE)) {
            final long height = from + bodies.size();
            // If the full block is too large, request it with transaction ids only.
            final BlockBody body = (reply.succeeded()
                            ? reply.result()
                            : node.call(reader, BLOCK, Quantity.of(height), false))
                    .orElse(null);
            if (body == null || !bodies.isEmpty() && body.gasUsed() > MAX_GAS - gas) {
                break;
            }
            if (body.height() != height) {
                throw new NodeException(
                        "the node at " + node.place() + " returned the wrong block for height " + height,
                        Kind.MALFORMED);
            }
            bodies.add(body);
            gas += body.gasUsed();
            gasPerBlock = Math.max(1, gas / bodies.size());
        }
        return bodies;
    }

    private List<RpcReply<Optional<List<Receipt>>>> receipts(final List<String> hashes) throws NodeException {
        final List<RpcCall> calls = hashes.stream()
                .map(hash -> RpcCall.of("eth_getBlockReceipts", hash))
                .toList();
        return node.tryAll(StreamedFields.nullable(receipts::ofBlock), calls, BlockDetails.PROBE);
    }

    private List<RpcReply<Map<String, Trace>>> traces(final List<String> hashes) throws NodeException {
        final List<RpcCall> calls = hashes.stream()
                .map(hash -> RpcCall.of("debug_traceBlockByHash", hash, BlockDetails.TRACER))
                .toList();
        return node.tryAll(CallTraces::ofBlock, calls, BlockDetails.PROBE);
    }
}
