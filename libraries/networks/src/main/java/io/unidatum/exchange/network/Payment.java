package io.unidatum.exchange.network;

import java.math.BigInteger;
import java.util.List;
import java.util.Objects;

/**
 * A signed payment. It can be signed again with a higher fee, but every version uses the same nonce or spends all
 * previous inputs, so at most one version can be mined.
 *
 * @param number the time of first signing in epoch ms, adjusted to be unique and ascending.
 * @param nonce the wallet's nonce, on EVM networks.
 * @param coins the inputs, on Bitcoin.
 * @param outputs the outputs of all versions, excluding change.
 * @param ids the transaction ids of all versions, newest last.
 * @param raw the newest version's serialized transaction, in hex.
 * @param price the newest version's price; on Bitcoin, its size and its fee rate per vB.
 * @param fee the newest version's maximum fee.
 * @param signedMs when the newest version was signed.
 */
public record Payment(
        long number,
        String network,
        int wallet,
        long nonce,
        List<Spent> coins,
        List<Output> outputs,
        List<String> ids,
        String raw,
        Price price,
        BigInteger fee,
        long signedMs) {
    /**
     * An amount paid to one address.
     *
     * @param withdrawal the withdrawal being paid; null if the address is the exchange's own.
     * @param leftOut whether the newest version omits this output.
     */
    public record Output(String address, String asset, BigInteger units, Withdrawal withdrawal, boolean leftOut) {}

    /**
     * Identifies a withdrawal. The id alone is not unique, because a cluster restored from a backup reuses ids.
     *
     * @param amount units of 10<sup>-8</sup>.
     * @param timeNs when it was requested.
     */
    public record Withdrawal(long id, long account, long amount, long timeNs) {}

    /**
     * One of the exchange's coins, used as an input.
     *
     * @param id {@code TRANSACTION:OUTPUT}.
     * @param account the account whose deposit address holds it; 0 for the hot wallet.
     */
    public record Spent(String id, int account, long units) {}

    /** Creates a tombstone that marks a withdrawal as released for refund, so that it is never paid. */
    public static Payment none(final long number, final Withdrawal withdrawal) {
        final Output nothing = new Output("", "", BigInteger.ZERO, withdrawal, true);
        return new Payment(number, "", 0, 0, List.of(), List.of(nothing), List.of(), "", null, BigInteger.ZERO, number);
    }

    /** Whether anything was signed. */
    public boolean exists() {
        return !ids.isEmpty();
    }

    /** The withdrawals that any of its versions pays. */
    public List<Withdrawal> withdrawals() {
        return outputs.stream().map(Output::withdrawal).filter(Objects::nonNull).toList();
    }
}
