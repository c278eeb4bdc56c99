package io.unidatum.exchange.network;

import java.math.BigInteger;
import java.util.List;
import java.util.Objects;

/**
 * What a wallet has signed. It may be signed again for a higher price, but always with the same nonce, or with all the
 * coins that it had before: the network takes one version at most.
 *
 * @param number when it was first signed, in ms since 1970, made unique and ascending.
 * @param nonce of the wallet, on networks like Ethereum.
 * @param coins that it spends, on Bitcoin.
 * @param outputs of all versions, without change.
 * @param ids of all versions, the newest last.
 * @param raw the newest version as it is sent, in hex.
 * @param price that the newest version offers; on Bitcoin its size and what it pays for a byte.
 * @param fee most that the newest version costs.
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
     * What an address gets.
     *
     * @param withdrawal that it pays; null if the address is the exchange's own.
     * @param leftOut whether the newest version no longer has it.
     */
    public record Output(String address, String asset, BigInteger units, Withdrawal withdrawal, boolean leftOut) {}

    /**
     * A withdrawal. Its id alone does not tell it from others: nodes that were restored from a backup give ids again.
     *
     * @param amount units of 10<sup>-8</sup>.
     * @param timeNs when it was requested.
     */
    public record Withdrawal(long id, long account, long amount, long timeNs) {}

    /**
     * A coin of the exchange.
     *
     * @param id {@code TRANSACTION:OUTPUT}.
     * @param account whose deposit it was; 0 for the wallet's own.
     */
    public record Spent(String id, int account, long units) {}

    /** What stands in the place of a withdrawal's payment once its money may be given back. */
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
