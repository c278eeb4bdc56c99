package io.unidatum.exchange.decoin.node;

/**
 * A transfer as reported by a node.
 *
 * @param id the id in hex, which is unique only for signed transfers.
 * @param amount the amount in base units.
 * @param confirmed true if the transfer is in a block, false if it is pending.
 * @param height the height of its block, or -1 while it is pending.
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
