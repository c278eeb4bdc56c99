package io.unidatum.exchange.audit.proof;

import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A Merkle sum tree over the balances of one asset. Each balance is split randomly into leaves, which are salted and
 * shuffled, so that a sibling's sum reveals little about any other account. Immutable.
 */
final class SumTree {
    private static final byte LEAF = 0;
    private static final byte PARENT = 1;
    private static final int MIN_PARTS = 2;
    /**
     * A balance gets an extra leaf for each 1/32 of the total that it holds, so that large balances do not stand out.
     */
    private static final int SHARES = 32;
    /** Subtrees of up to this many leaves are recomputed on demand, which saves most of the memory. */
    private static final int RECOMPUTED = 32;

    private static final int SALT_LENGTH = 16;
    private static final int SECRET_LENGTH = 32;
    private static final int BUFFER_LENGTH = 128;

    private final byte[] asset;
    private final long sequence;
    private final byte[] secret = new byte[SECRET_LENGTH];
    private final long[] accounts;
    private final long[] amounts;
    private final byte[] parts;

    /** The positions of the leaves, ordered by account and part. */
    private final int[] positions;
    /** The cached nodes of the tree. The root is at index 1, and the children of node n are at 2n and 2n + 1. */
    private final Node[] kept;

    private final Node root;

    private record Node(long sum, byte[] hash) {}

    /** A sibling on the way to the root, as the API shows it. */
    record Step(String side, String sum, String hash) {}

    /** A part of a balance, as the API shows it; the path begins at the leaf. */
    record Leaf(String amount, String salt, List<Step> path) {}

    /**
     * Builds the tree.
     *
     * @param owners the account ids, in ascending order; must not be empty.
     * @param balances each owner's balance in base units, which must be positive.
     * @throws ArithmeticException if the sum of the balances overflows.
     */
    SumTree(final String asset, final long sequence, final long[] owners, final long[] balances) {
        this.asset = asset.getBytes(StandardCharsets.US_ASCII);
        this.sequence = sequence;
        new SecureRandom().nextBytes(secret);
        final long share = Arrays.stream(balances).reduce(0, Math::addExact) / SHARES + 1;
        final int size = Math.toIntExact(Arrays.stream(balances)
                .map(balance -> MIN_PARTS + balance / share)
                .sum());
        accounts = new long[size];
        amounts = new long[size];
        parts = new byte[size];
        positions = new int[size];
        scatter(owners, balances, share);
        kept = new Node[Integer.highestOneBit(size / RECOMPUTED + 1) * 2];
        root = new Hasher().node(1, 0, size);
    }

    long total() {
        return root.sum();
    }

    String root() {
        return HexFormat.of().formatHex(root.hash());
    }

    /** Returns an account's leaves in part order; empty if it has no balance. */
    List<Leaf> leaves(final long account) {
        final Hasher hasher = new Hasher();
        final List<Leaf> leaves = new ArrayList<>();
        for (int i = firstLeaf(account); i < positions.length && accounts[positions[i]] == account; i++) {
            final int at = positions[i];
            final String salt = HexFormat.of().formatHex(hasher.salt(at), 0, SALT_LENGTH);
            leaves.add(new Leaf(Decimal8.format(amounts[at]), salt, hasher.path(at, 1, 0, parts.length)));
        }
        return leaves;
    }

    /** Returns the first index in {@link #positions} whose account is not below the given one. */
    private int firstLeaf(final long account) {
        int low = 0;
        int high = positions.length;
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (accounts[positions[middle]] < account) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Splits the balances into leaves, and places them with an inside-out Fisher-Yates shuffle. */
    private void scatter(final long[] owners, final long[] balances, final long share) {
        final RandomGenerator random = new Hasher();
        for (int i = 0; i < positions.length; i++) {
            final int other = random.nextInt(i + 1);
            positions[i] = positions[other];
            positions[other] = i;
        }
        int filled = 0;
        for (int i = 0; i < owners.length; i++) {
            final long[] cuts = new long[(int) (MIN_PARTS + balances[i] / share)];
            for (int cut = 1; cut < cuts.length; cut++) {
                cuts[cut] = random.nextLong(balances[i]);
            }
            Arrays.sort(cuts);
            for (int part = 0; part < cuts.length; part++, filled++) {
                final int at = positions[filled];
                accounts[at] = owners[i];
                amounts[at] = (part + 1 < cuts.length ? cuts[part + 1] : balances[i]) - cuts[part];
                parts[at] = (byte) part;
            }
        }
    }

    /** Derives salts and random numbers by hashing the tree's secret with a counter. Not thread safe. */
    private final class Hasher implements RandomGenerator {
        private final MessageDigest digest = Sha256.digest();
        private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_LENGTH);
        private ByteBuffer random = ByteBuffer.allocate(0);
        /** Counts down, since non-negative values are used for the leaves' salts. */
        private long counter;

        @Override
        public long nextLong() {
            if (!random.hasRemaining()) {
                random = ByteBuffer.wrap(salt(--counter));
            }
            return random.getLong();
        }

        byte[] salt(final long at) {
            return hash(buffer.clear().put(secret).putLong(at));
        }

        /** Returns the root of the subtree over the leaves in [{@code from}, {@code to}). */
        Node node(final int index, final int from, final int to) {
            if (index < kept.length && kept[index] != null) {
                return kept[index];
            }
            final int middle = (from + to) >>> 1;
            final Node node = to - from == 1
                    ? leaf(from)
                    : parent(node(2 * index, from, middle), node(2 * index + 1, middle, to));
            if (index < kept.length) {
                kept[index] = node;
            }
            return node;
        }

        List<Step> path(final int at, final int index, final int from, final int to) {
            if (to - from == 1) {
                return new ArrayList<>();
            }
            final int middle = (from + to) >>> 1;
            final boolean isLeft = at < middle;
            final List<Step> path = isLeft ? path(at, 2 * index, from, middle) : path(at, 2 * index + 1, middle, to);
            final Node sibling = isLeft ? node(2 * index + 1, middle, to) : node(2 * index, from, middle);
            path.add(new Step(
                    isLeft ? "right" : "left",
                    Decimal8.format(sibling.sum()),
                    HexFormat.of().formatHex(sibling.hash())));
            return path;
        }

        private Node leaf(final int at) {
            final byte[] salt = salt(at);
            buffer.clear().put(LEAF).put(salt, 0, SALT_LENGTH).putLong(accounts[at]);
            buffer.putLong(sequence).put(parts[at]).putLong(amounts[at]).put(asset);
            return new Node(amounts[at], hash(buffer));
        }

        private Node parent(final Node left, final Node right) {
            buffer.clear().put(PARENT).putLong(left.sum()).put(left.hash());
            buffer.putLong(right.sum()).put(right.hash());
            return new Node(left.sum() + right.sum(), hash(buffer));
        }

        private byte[] hash(final ByteBuffer bytes) {
            digest.update(bytes.flip());
            return digest.digest();
        }
    }
}
