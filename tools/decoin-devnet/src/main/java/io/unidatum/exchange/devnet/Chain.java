package io.unidatum.exchange.devnet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The chain's state and rules: blocks, balances, nonces and the mempool. As on the real node, admission checks a nonce
 * only against confirmed blocks, while a block is built from the front of the mempool and must be valid as a whole.
 * Block production therefore stops permanently on a duplicate signed transfer, an overspend, an out-of-order nonce, an
 * invalid fee or a block over the value cap. Minting transfers are exempt from the nonce and balance checks, and the
 * same id can appear in several blocks.
 *
 * <p>Not thread safe. Performs no I/O.
 */
final class Chain {
    private static final int PENDING = -1;

    private final long blockCap;
    private final int maxTransactions;
    private final String validator;
    private final List<Block> blocks = new ArrayList<>();
    private final List<Transaction> mempool = new ArrayList<>();
    private final Map<String, Long> balances = new HashMap<>();
    private final Map<String, Long> nonces = new HashMap<>();
    private final Map<String, Placed> firstById = new HashMap<>();
    private final Map<String, List<Placed>> byAddress = new HashMap<>();
    private final Map<String, Integer> byHash = new HashMap<>();
    private long transactionCount;
    private boolean isSigned;

    Chain(final long blockCap, final int maxTransactions, final String validator) {
        this.blockCap = blockCap;
        this.maxTransactions = maxTransactions;
        this.validator = validator;
        append(Block.genesis());
    }

    /**
     * Adds a transaction to the mempool.
     *
     * @param transaction whose format and signature have been validated.
     * @throws RefusedException if its nonce is not above the sender's last confirmed one.
     */
    void accept(final Transaction transaction) throws RefusedException {
        if (!transaction.isMinted() && transaction.nonce() <= lastNonce(transaction.sender())) {
            throw RefusedException.invalid();
        }
        mempool.add(transaction);
    }

    /** Returns the transactions for the next block: the front of the mempool, valid or not. */
    List<Transaction> candidate() {
        return candidate(transaction -> true);
    }

    /**
     * Returns the transactions that a peer could mine. This excludes signed transfers, which lose their nonce and
     * public key when they are relayed.
     */
    List<Transaction> peersCandidate() {
        return candidate(transaction -> "system".equals(transaction.sender()));
    }

    private List<Transaction> candidate(final Predicate<Transaction> which) {
        return mempool.stream().filter(which).limit(maxTransactions).toList();
    }

    /** Returns the reason that these transactions cannot form a block, or empty if they can. */
    Optional<Jam> jamOf(final List<Transaction> candidate) {
        long total = Minting.reward(blocks.size());
        for (final Transaction transaction : candidate) {
            total = saturatedAdd(total, transaction.amount());
            if (total > blockCap) {
                return Optional.of(
                        new Jam(transaction.id(), "more than the block's " + blockCap + ", reward included", true));
            }
        }
        final Map<String, Long> changes = new HashMap<>();
        final Map<String, Long> used = new HashMap<>();
        for (final Transaction transaction : candidate) {
            final String sender = transaction.sender();
            if (transaction.poisoned()) {
                return Optional.of(new Jam(transaction.id(), "a fee that is not an integer, or is below 0", false));
            }
            if (!transaction.isMinted()) {
                if (transaction.nonce() <= used.getOrDefault(sender, lastNonce(sender))) {
                    return Optional.of(new Jam(transaction.id(), "a duplicate or out-of-order nonce", false));
                }
                used.put(sender, transaction.nonce());
                final long spend = saturatedAdd(transaction.amount(), transaction.fee());
                if (saturatedAdd(confirmed(sender), changes.getOrDefault(sender, 0L)) < spend) {
                    return Optional.of(new Jam(transaction.id(), "insufficient balance", false));
                }
                changes.merge(sender, -spend, Long::sum);
            }
            changes.merge(transaction.recipient(), transaction.amount(), Chain::saturatedAdd);
        }
        return Optional.empty();
    }

    /**
     * Appends a block and removes every transaction with a matching id from the mempool.
     *
     * @param taken mempool transactions for which {@link #jamOf} returns empty.
     * @param timestamp of the block, in seconds.
     * @param isRewarded false only for blocks from version 1 data files.
     */
    Block mine(final List<Transaction> taken, final long timestamp, final boolean isRewarded) {
        final List<Transaction> transactions = new ArrayList<>(taken);
        if (isRewarded) {
            transactions.add(0, Minting.coinbase(blocks.size(), validator, timestamp));
        }
        final Block block = Block.build(blocks.size(), tip().hash(), timestamp, transactions);
        final Set<String> ids = new HashSet<>();
        taken.forEach(transaction -> ids.add(transaction.id()));
        mempool.removeIf(transaction -> ids.contains(transaction.id()));
        append(block);
        return block;
    }

    private void append(final Block block) {
        blocks.add(block);
        byHash.put(block.hash(), block.index());
        transactionCount += block.transactions().size();
        for (final Transaction transaction : block.transactions()) {
            final Placed placed = new Placed(transaction, block.index());
            firstById.putIfAbsent(transaction.id(), placed);
            Stream.of(transaction.sender(), transaction.recipient()).distinct().forEach(address -> byAddress
                    .computeIfAbsent(address, key -> new ArrayList<>())
                    .add(placed));
            if (!transaction.isMinted()) {
                isSigned = true;
                nonces.put(transaction.sender(), transaction.nonce());
                balances.merge(transaction.sender(), -transaction.amount() - transaction.fee(), Long::sum);
            }
            balances.merge(transaction.recipient(), transaction.amount(), Chain::saturatedAdd);
        }
    }

    Block tip() {
        return blocks.get(blocks.size() - 1);
    }

    Optional<Block> block(final int height) {
        return height >= 0 && height < blocks.size() ? Optional.of(blocks.get(height)) : Optional.empty();
    }

    Optional<Block> block(final String hash) {
        return Optional.ofNullable(byHash.get(hash)).map(blocks::get);
    }

    List<Placed> mempool() {
        return mempool.stream().map(Chain::pending).toList();
    }

    /** Finds the first transaction with an id, searching the blocks and then the mempool. */
    Optional<Placed> transaction(final String id) {
        return Optional.ofNullable(firstById.get(id)).or(() -> mempool.stream()
                .filter(transaction -> transaction.id().equals(id))
                .findFirst()
                .map(Chain::pending));
    }

    /** Returns all transactions from or to an address, newest first. */
    List<Placed> transactionsOf(final String address) {
        return Stream.concat(
                        byAddress.getOrDefault(address, List.of()).stream(),
                        mempool.stream()
                                .filter(transaction -> transaction.sender().equals(address)
                                        || transaction.recipient().equals(address))
                                .map(Chain::pending))
                .sorted(Comparator.comparingLong(
                                (Placed placed) -> placed.transaction().timestamp())
                        .reversed())
                .toList();
    }

    /** Total number of confirmed transactions. */
    long transactionCount() {
        return transactionCount;
    }

    /** {@return true if any block contains a signed transfer} Peers cannot verify such a block and reject it. */
    boolean isSigned() {
        return isSigned;
    }

    /** Confirmed balance in base units. */
    long confirmed(final String address) {
        return balances.getOrDefault(address, 0L);
    }

    /** Total of an address's unconfirmed outgoing transfers and fees, in base units. */
    long pendingOutgoing(final String address) {
        long total = 0;
        for (final Transaction transaction : mempool) {
            if (transaction.sender().equals(address)) {
                total = saturatedAdd(total, saturatedAdd(transaction.amount(), transaction.fee()));
            }
        }
        return total;
    }

    /** Total of an address's unconfirmed incoming transfers, in base units. */
    long pendingIncoming(final String address) {
        long total = 0;
        for (final Transaction transaction : mempool) {
            if (transaction.recipient().equals(address)) {
                total = saturatedAdd(total, transaction.amount());
            }
        }
        return total;
    }

    private long lastNonce(final String sender) {
        return nonces.getOrDefault(sender, -1L);
    }

    private static Placed pending(final Transaction transaction) {
        return new Placed(transaction, PENDING);
    }

    /** Adds two values, saturating at {@code Long.MAX_VALUE}. Negative overflow is not handled. */
    private static long saturatedAdd(final long a, final long b) {
        return a > 0 && b > Long.MAX_VALUE - a ? Long.MAX_VALUE : a + b;
    }

    /** A transaction and the height of its block, which is negative while it is pending. */
    record Placed(Transaction transaction, int height) {}

    /** The reason that no block can be built, with the first offending transaction. */
    record Jam(String transactionId, String reason, boolean overCap) {}
}
