package io.unidatum.exchange.ledger.events;

/**
 * A trade in a market of DEC. Numbers are in the units of the table {@code trades}.
 *
 * @param makerAmount the change in the maker's DEC, after any fee that is paid in DEC.
 * @param takerAmount the same for the taker.
 */
public record DecTrade(
        long sequence,
        long timeNs,
        long tradeId,
        long instrumentId,
        long price,
        long quantity,
        int takerSide,
        long makerAccount,
        long takerAccount,
        long makerAmount,
        long takerAmount) {
    /** Returns the change in the fee account's DEC. */
    public long feeAmount() {
        return Math.negateExact(Math.addExact(makerAmount, takerAmount));
    }
}
