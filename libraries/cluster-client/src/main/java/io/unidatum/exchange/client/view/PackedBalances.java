package io.unidatum.exchange.client.view;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Stores an account's balances in one array, sorted by asset id. Methods that modify it may return a new array, which
 * the caller must use from then on.
 */
final class PackedBalances {
    static final long[] NONE = {};

    private static final int ASSET = 0;
    private static final int AVAILABLE = 1;
    private static final int HELD = 2;
    private static final int SEQUENCE = 3;
    private static final int FIELDS = 4;

    private PackedBalances() {}

    /** Returns the balance of an asset, or null if there is none. */
    static BalanceView get(final long[] packed, final long account, final int assetId) {
        final int offset = offsetOf(packed, assetId);
        return isAt(packed, offset, assetId) ? read(packed, offset, account) : null;
    }

    static List<BalanceView> all(final long[] packed, final long account) {
        return IntStream.range(0, packed.length / FIELDS)
                .mapToObj(index -> read(packed, index * FIELDS, account))
                .toList();
    }

    static long[] put(final long[] packed, final BalanceView balance) {
        final int offset = offsetOf(packed, balance.assetId());
        long[] result = packed;
        if (!isAt(packed, offset, balance.assetId())) {
            result = Arrays.copyOf(packed, packed.length + FIELDS);
            System.arraycopy(packed, offset, result, offset + FIELDS, packed.length - offset);
        }
        result[offset + ASSET] = balance.assetId();
        result[offset + AVAILABLE] = balance.available();
        result[offset + HELD] = balance.held();
        result[offset + SEQUENCE] = balance.sequence();
        return result;
    }

    /** Removes a balance, which must be present. */
    static long[] remove(final long[] packed, final int assetId) {
        final int offset = offsetOf(packed, assetId);
        final long[] result = Arrays.copyOf(packed, packed.length - FIELDS);
        System.arraycopy(packed, offset + FIELDS, result, offset, result.length - offset);
        return result;
    }

    private static BalanceView read(final long[] packed, final int offset, final long account) {
        return new BalanceView(
                account,
                (int) packed[offset + ASSET],
                packed[offset + AVAILABLE],
                packed[offset + HELD],
                packed[offset + SEQUENCE]);
    }

    private static boolean isAt(final long[] packed, final int offset, final int assetId) {
        return offset < packed.length && packed[offset + ASSET] == assetId;
    }

    /** Returns the offset at which an asset is, or would be inserted. */
    private static int offsetOf(final long[] packed, final int assetId) {
        int low = 0;
        int high = packed.length / FIELDS;
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (packed[middle * FIELDS + ASSET] < assetId) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low * FIELDS;
    }
}
