package io.unidatum.exchange.network;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The confirmations that a deposit requires, by amount. The setting is a number of blocks, "final" for the network's
 * own finality, or tiers such as {@code {"0": 12, "1000": "final"}}, where the second applies to amounts of 1,000 or
 * more.
 */
public final class Confirmations {
    /** Used in place of a block count when the block must be finalized by the network. */
    public static final int FINAL = 0;

    public static final int COINBASE_MATURITY = 100;

    private static final String FINAL_TEXT = "final";
    private static final int MAX_BLOCKS = 100_000;
    private static final int BITCOIN_BLOCKS = 2;
    private static final int BITCOIN_LARGE_DEPOSIT_BLOCKS = 6;

    private final TreeMap<Long, Integer> blocks = new TreeMap<>();

    /**
     * Parses the setting.
     *
     * @throws IllegalArgumentException if it is invalid.
     */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Confirmations(final JsonNode setting) {
        if (setting.isObject()) {
            for (final Map.Entry<String, JsonNode> entry : setting.properties()) {
                if (blocks.put(from(entry.getKey()), blocks(entry.getValue())) != null) {
                    throw new IllegalArgumentException("confirmations has the amount " + entry.getKey() + " twice");
                }
            }
        } else {
            blocks.put(0L, blocks(setting));
        }
        if (blocks.isEmpty() || blocks.firstKey() != 0) {
            throw new IllegalArgumentException("confirmations must begin with the amount \"0\"");
        }
    }

    /** Requires a finalized block for any amount. */
    static Confirmations ofNetwork() {
        return new Confirmations(TextNode.valueOf(FINAL_TEXT));
    }

    /** Requires two confirmations, or six for 10 BTC or more. */
    static Confirmations ofBitcoin() {
        return new Confirmations(
                JsonNodeFactory.instance.objectNode().put("0", BITCOIN_BLOCKS).put("10", BITCOIN_LARGE_DEPOSIT_BLOCKS));
    }

    /**
     * Returns the confirmations required for an amount, counting the deposit's own block, or {@link #FINAL}.
     *
     * @param amount units of 10<sup>-8</sup>.
     */
    public int required(final long amount) {
        return blocks.floorEntry(amount).getValue();
    }

    /** Whether a deposit at the given height has enough confirmations. */
    public boolean areMet(final Head head, final long height, final long amount) {
        return height <= confirmedHeight(head, amount);
    }

    /** Returns the height of the latest block that has enough confirmations for an amount. */
    public long confirmedHeight(final Head head, final long amount) {
        final int required = required(amount);
        return required == FINAL ? head.finalHeight() : head.height() - required + 1;
    }

    /** Returns the lower bounds of all tiers above the one that contains the amount. */
    public List<Long> thresholdsAbove(final long amount) {
        return List.copyOf(blocks.tailMap(amount, false).keySet());
    }

    /** Whether a block's reward can be spent. */
    public static boolean isMature(final Head head, final long height) {
        return head.height() - height + 1 >= COINBASE_MATURITY;
    }

    boolean requiresFinality() {
        return blocks.containsValue(FINAL);
    }

    private static long from(final String amount) {
        try {
            return NetworkAsset.amount(new BigDecimal(amount));
        } catch (final NumberFormatException ex) {
            throw new IllegalArgumentException("confirmations: '" + amount + "' is not an amount", ex);
        }
    }

    private static int blocks(final JsonNode value) {
        if (FINAL_TEXT.equals(value.asText())) {
            return FINAL;
        }
        if (value.isInt() && value.asInt() >= 1 && value.asInt() <= MAX_BLOCKS) {
            return value.asInt();
        }
        throw new IllegalArgumentException(
                "confirmations must be a number of blocks, 1 to " + MAX_BLOCKS + ", or \"final\", not " + value);
    }
}
