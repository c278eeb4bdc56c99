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
 * The chain's rules: blocks, balances, nonces and the mempool. As on the real node, acceptance checks a nonce against
 * confirmed blocks only, while a block is built from the front of the mempool and must be valid as a whole; so the same
 * signed transfer twice, an uncovered spend, a nonce out of order, a fee that is none or too large a block stops block
 * production for good. Minted transfers have no such rules, and an id of theirs can be in many blocks.
 *
 * <p>Not thread safe; knows neither HTTP nor files.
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
    private final Map<String, Placed> firstOfId = new HashMap<>();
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
     * Takes a transaction into the mempool.
     *
     * @param transaction whose own form and signature were checked.
     * @throws RefusedException if its nonce is not above the sender's last confirmed one.
     */
    void accept(final Transaction transaction) throws RefusedException {
        if (!transaction.isMinted() && transaction.nonce() <= lastNonce(transaction.sender())) {
            throw RefusedException.invalid();
        }
        mempool.add(transaction);
    }

    /** What the miner would put into the next block: the front of the mempool, valid or not. */
    List<Transaction> candidate() {
        return candidate(transaction -> true);
    }

    /** What a peer would put into the next block: others' signed transfers lose nonce and key on their way there. */
    List<Transaction> peersCandidate() {
        return candidate(transaction -> "system".equals(transaction.sender()));
    }

    private List<Transaction> candidate(final Predicate<Transaction> which) {
        return mempool.stream().filter(which).limit(maxTransactions).toList();
    }

    /** Why a block of these cannot be built; empty if the block is valid. */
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
                    return Optional.of(new Jam(transaction.id(), "a nonce out of order, or twice", false));
                }
                used.put(sender, transaction.nonce());
                final long spend = saturatedAdd(transaction.amount(), transaction.fee());
                if (saturatedAdd(confirmed(sender), changes.getOrDefault(sender, 0L)) < spend) {
                    return Optional.of(new Jam(transaction.id(), "a spend that is not covered", false));
                }
                changes.merge(sender, -spend, Long::sum);
            }
            changes.merge(transaction.recipient(), transaction.amount(), Chain::saturatedAdd);
        }
        return Optional.empty();
    }

    /**
     * Appends a block. The mempool loses every transaction that has the id of one in it.
     *
     * @param taken from the mempool; {@link #jamOf} them is empty.
     * @param timestamp of the block, seconds.
     * @param isRewarded false only for blocks from data files of the first version.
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
            firstOfId.putIfAbsent(transaction.id(), placed);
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

    /** The first with an id: in a block, else in the mempool. */
    Optional<Placed> transaction(final String id) {
        return Optional.ofNullable(firstOfId.get(id)).or(() -> mempool.stream()
                .filter(transaction -> transaction.id().equals(id))
                .findFirst()
                .map(Chain::pending));
    }

    /** All from and to an address, the newest timestamp first. */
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

    /** How many transactions all blocks hold. */
    long transactionCount() {
        return transactionCount;
    }

    /** {@return true once a block holds a signed transfer, which peers cannot check and so refuse} */
    boolean isSigned() {
        return isSigned;
    }

    /** Balance in blocks, base units. */
    long confirmed(final String address) {
        return balances.getOrDefault(address, 0L);
    }

    /** What an address has asked to spend and no block holds yet, base units, fees included. */
    long pendingOutgoing(final String address) {
        long total = 0;
        for (final Transaction transaction : mempool) {
            if (transaction.sender().equals(address)) {
                total = saturatedAdd(total, saturatedAdd(transaction.amount(), transaction.fee()));
            }
        }
        return total;
    }

    /** What an address is to receive and no block holds yet, base units. */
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

    /** Of values whose sum is not below the least one. */
    private static long saturatedAdd(final long a, final long b) {
        return a > 0 && b > Long.MAX_VALUE - a ? Long.MAX_VALUE : a + b;
    }

    /** A transaction and the height of its block, which is negative while it is pending. */
    record Placed(Transaction transaction, int height) {}

    /** Why no block can be built, with the first transaction that offends. */
    record Jam(String transactionId, String reason, boolean overCap) {}
}
