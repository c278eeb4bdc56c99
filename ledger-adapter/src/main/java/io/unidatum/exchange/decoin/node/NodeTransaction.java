package io.unidatum.exchange.decoin.node;

/**
 * A transfer as reported by a node.
 *
 * @param id hex; unique only for signed transfers.
 * @param amount base units.
 * @param confirmed in a block; else pending.
 * @param height of its block, -1 while pending.
 */
public record NodeTransaction(String id, String sender, String recipient, long amount, boolean confirmed, long height) {
    /**
     * Whether the transfer is signed. The node requires a signature from every sender that is an address. Named senders
     * such as {@code system} mint DEC, and any client of the node can use them.
     *
     * @return false for minted coins.
     */
    public boolean isSigned() {
        return DecoinAddress.isValid(sender);
    }
}
