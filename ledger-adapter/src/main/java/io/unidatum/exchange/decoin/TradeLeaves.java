package io.unidatum.exchange.decoin;

/** Builds the Merkle tree of a window's trades and tracks the earliest trade time. */
final class TradeLeaves implements LedgerReader.TradeListener {
    private final TradeMerkleTree tree = new TradeMerkleTree();
    private long oldestMs;

    @Override
    public void onTrade(final long tradeId, final String text, final long timeMs) {
        oldestMs = tree.leaves() == 0 ? timeMs : Math.min(oldestMs, timeMs);
        tree.add(text);
    }

    long count() {
        return tree.leaves();
    }

    /** {@return the Merkle root, null without trades} */
    byte[] root() {
        return tree.root();
    }

    /** Returns the earliest trade's time in epoch ms; 0 if there are no trades. */
    long oldestMs() {
        return oldestMs;
    }
}
