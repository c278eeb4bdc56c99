package io.unidatum.exchange.network.ethereum;

import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.NodeException.Kind;
import io.unidatum.exchange.network.RpcCall;
import io.unidatum.exchange.network.RpcReply;
import io.unidatum.exchange.network.ethereum.BlockBody.Transaction;
import io.unidatum.exchange.network.ethereum.CallTraces.Trace;
import io.unidatum.exchange.network.ethereum.ReceiptReader.Receipt;
import io.unidatum.exchange.network.ethereum.ReceiptReader.TokenTransfer;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The transactions, receipts and traces of one block. Data missing from the block-level responses is requested per
 * transaction. A transaction that is still incomplete is reported as a {@code Doubt}. Not thread safe.
 */
final class BlockDetails {
    static final RpcCall PROBE = RpcCall.of("eth_chainId");
    static final Map<String, String> TRACER = Map.of("tracer", "callTracer");

    /** If this many transactions in a row cannot be traced, the cause is the node or the block's age. */
    private static final int TRACE_GROUP = 16;

    private static final long MAX_TRACING_NS = TimeUnit.SECONDS.toNanos(40);

    private final JsonRpc node;
    private final ReceiptReader reader;
    private final BlockBody body;
    private final Map<String, Transaction> transactions;
    private final Map<String, Receipt> receipts = new HashMap<>();
    private final Map<String, Trace> traces = new HashMap<>();
    private final Map<String, NodeException> receiptFailures = new HashMap<>();
    private final Map<String, String> traceFailures = new HashMap<>();

    /**
     * Token transfers by transaction id, used where a receipt is missing. Null until the block's logs have been read.
     */
    private Map<String, List<TokenTransfer>> logs;

    private boolean isTraced;

    BlockDetails(final JsonRpc node, final ReceiptReader reader, final BlockBody body) {
        this.node = node;
        this.reader = reader;
        this.body = body;
        transactions = new HashMap<>(body.transactions());
    }

    void completeTransactions() throws NodeException {
        final List<RpcCall> calls = calls("eth_getTransactionByHash", missingFrom(transactions));
        for (final RpcReply<Transaction> reply : node.tryAll(Transaction::read, calls, PROBE)) {
            if (reply.succeeded()) {
                transactions.put(reply.result().id(), reply.result());
            }
        }
    }

    /**
     * Fetches any receipts that the block-level response lacks. Fails if the node has none at all, which means that it
     * is lagging or has pruned the block.
     */
    void completeReceipts(final RpcReply<Optional<List<Receipt>>> ofBlock) throws NodeException {
        if (ofBlock.succeeded()) {
            ofBlock.result()
                    .orElseThrow(() -> lacksReceipts(""))
                    .forEach(each -> receipts.put(each.transaction(), each));
        }
        final List<String> missing = missingFrom(receipts);
        final List<RpcReply<Optional<Receipt>>> replies = node.tryAll(
                StreamedFields.nullable(reader::ofTransaction), calls("eth_getTransactionReceipt", missing), PROBE);
        for (int i = 0; i < missing.size(); i++) {
            try {
                // After a reorganisation, the node responds with the transaction's receipt in another block.
                receipts.put(
                        missing.get(i),
                        replies.get(i)
                                .get()
                                .filter(receipt -> receipt.block().equals(body.hash()))
                                .orElseThrow(() -> new NodeException("the node at " + node.place() + " has none")));
            } catch (final NodeException ex) {
                receiptFailures.put(missing.get(i), ex);
            }
        }
        if (!receiptFailures.isEmpty()) {
            readFilteredLogs();
        }
        if (receipts.isEmpty()
                && logs == null
                && !ofBlock.succeeded()
                && ofBlock.failure().kind() == Kind.ERROR
                && !ofBlock.failure().isTooLarge()) {
            throw lacksReceipts(": " + ofBlock.failure().getMessage());
        }
    }

    /** Traces cheap transactions first, so that expensive third-party transactions cannot exhaust the time limit. */
    void completeTraces(final RpcReply<Map<String, Trace>> ofBlock) throws NodeException {
        isTraced = true;
        if (ofBlock.succeeded()) {
            ofBlock.result().forEach(this::accept);
        }
        final List<String> missing = missingFrom(traces).stream()
                .filter(id -> !receipts.containsKey(id) || receipts.get(id).succeeded())
                .sorted(Comparator.comparing(
                        receipts::get, Comparator.nullsLast(Comparator.comparing(Receipt::gasUsed))))
                .toList();
        final long beganNs = System.nanoTime();
        for (int from = 0; from < missing.size() && System.nanoTime() - beganNs < MAX_TRACING_NS; from += TRACE_GROUP) {
            final List<String> group = missing.subList(from, Math.min(missing.size(), from + TRACE_GROUP));
            traceEach(group);
            if (group.stream().noneMatch(traces::containsKey)) {
                break;
            }
        }
    }

    void addTo(final BlockBuilder block) {
        for (final String id : body.ids()) {
            final Transaction transaction = transactions.get(id);
            if (transaction == null) {
                block.addDoubt(id, null, false, "the node at " + node.place() + " does not report it in a known form");
            } else if (receipts.containsKey(id)) {
                add(block, transaction, receipts.get(id));
            } else if (block.isFromWallet(transaction) && hasPaidWithALargeReceipt(transaction)) {
                addPayout(block, transaction);
            } else {
                addWithoutReceipt(block, transaction);
            }
        }
    }

    private void add(final BlockBuilder block, final Transaction transaction, final Receipt receipt) {
        final String id = transaction.id();
        block.addFee(transaction, receipt.fee());
        if (receipt.succeeded()) {
            block.addEther(transaction, traces.get(id));
            block.addTokens(id, receipt.transfers());
            if (isTraced && !traces.containsKey(id)) {
                final String why =
                        traceFailures.getOrDefault(id, "the node at " + node.place() + " fails on this block");
                block.addDoubt(id, transaction, true, "it has no usable trace: " + why);
            }
        }
    }

    /**
     * Whether a transaction made a payment although its receipt is too large to read. An oversized receipt implies
     * success, because only events make a receipt large and a failed transaction emits none.
     */
    private boolean hasPaidWithALargeReceipt(final Transaction transaction) {
        final String id = transaction.id();
        return receiptFailures.get(id).isTooLarge()
                && (!traces.containsKey(id) || traces.get(id).succeeded())
                && (transaction.value().signum() > 0 || logs != null && logs.containsKey(id));
    }

    /**
     * Adds a payout whose receipt is too large to read, which a recipient contract can cause by emitting many events.
     * The actual fee is unknown, so the maximum fee is recorded.
     */
    private void addPayout(final BlockBuilder block, final Transaction transaction) {
        final String id = transaction.id();
        final List<TokenTransfer> transfers = logs == null ? List.of() : logs.getOrDefault(id, List.of());
        add(block, transaction, new Receipt(id, body.hash(), true, BigInteger.ZERO, transaction.maxFee(), transfers));
        if (logs == null) {
            block.addDoubt(
                    id,
                    transaction,
                    true,
                    "its events are unknown: " + receiptFailures.get(id).getMessage());
        }
    }

    /**
     * Adds a transaction from its logs and trace. These provide everything but the fee, which matters only for the
     * exchange's own transactions.
     */
    private void addWithoutReceipt(final BlockBuilder block, final Transaction transaction) {
        final String id = transaction.id();
        final Trace trace = traces.get(id);
        if (trace != null && trace.succeeded()) {
            block.addEther(transaction, trace);
        }
        if (logs != null) {
            block.addTokens(id, logs.getOrDefault(id, List.of()));
        }
        final boolean knowsEther =
                trace != null || !isTraced && transaction.value().signum() == 0;
        final NodeException failure = receiptFailures.get(id);
        if (logs == null || !knowsEther || !failure.isTooLarge() || block.isFromWallet(transaction)) {
            block.addDoubt(id, transaction, false, "it has no usable receipt: " + failure.getMessage());
        }
    }

    private void readFilteredLogs() throws NodeException {
        final Optional<RpcCall> call = reader.filteredLogs(body.hash());
        if (call.isEmpty()) {
            logs = Map.of();
            return;
        }
        final RpcReply<List<TokenTransfer>> reply =
                node.tryAll(reader::transfers, List.of(call.get()), PROBE).get(0);
        if (reply.succeeded()) {
            logs = reply.result().stream().collect(Collectors.groupingBy(TokenTransfer::transaction));
        }
    }

    private void traceEach(final List<String> ids) throws NodeException {
        final List<RpcCall> calls = ids.stream()
                .map(id -> RpcCall.of("debug_traceTransaction", id, TRACER))
                .toList();
        final List<RpcReply<Trace>> replies = node.tryAll(CallTraces::ofTransaction, calls, PROBE);
        for (int i = 0; i < ids.size(); i++) {
            if (replies.get(i).succeeded()) {
                accept(ids.get(i), replies.get(i).result());
            } else {
                traceFailures.put(ids.get(i), replies.get(i).failure().getMessage());
            }
        }
    }

    /** Accepts a trace only if it is consistent with the transaction and its receipt. */
    private void accept(final String id, final Trace trace) {
        final Transaction transaction = transactions.get(id);
        final Receipt receipt = receipts.get(id);
        if (trace.outer() == null) {
            traceFailures.put(id, "the node at " + node.place() + " does not respond in the form of a callTracer");
        } else if (transaction == null
                || !trace.matches(transaction)
                || receipt != null && receipt.succeeded() != trace.succeeded()) {
            traceFailures.put(id, "the trace from the node at " + node.place() + " contradicts the transaction");
        } else {
            traces.put(id, trace);
        }
    }

    private List<String> missingFrom(final Map<String, ?> known) {
        return body.ids().stream().filter(id -> !known.containsKey(id)).toList();
    }

    private NodeException lacksReceipts(final String detail) {
        return new NodeException("the node at " + node.place() + " lacks receipts of block " + body.height() + detail);
    }

    private static List<RpcCall> calls(final String method, final List<String> ids) {
        return ids.stream().map(id -> RpcCall.of(method, id)).toList();
    }
}
