package io.unidatum.exchange.network;

import java.math.BigInteger;
import java.util.List;

/** A request to the vault. Each action reads only the fields that it needs. */
public final class PaymentRequest {
    public String network;

    /** The journal sequence that the vault must reach before it handles the request. */
    public long sequence;

    /** Depending on the action: a payment number, a withdrawal id, or the first payment number to list. */
    public long number;

    /** The withdrawals to pay or, for a cancellation, those to leave out. */
    public List<Long> withdrawals = List.of();

    public int wallet;

    /** The sender's next nonce according to the chain. */
    public long nonce;

    /** The account whose deposit address is swept or funded; 0 for none. */
    public int account;

    /** The recipient's address, which must be a hot wallet or the cold address. */
    public String recipient;

    public String asset;
    public BigInteger units = BigInteger.ZERO;
    public Price price = new Price(0, BigInteger.ZERO, BigInteger.ZERO);
    public List<Payment.Spent> coins = List.of();

    /** The numbers of payments that the ledger has closed, and whose unspent coins it wants to use again. */
    public List<Long> closed = List.of();

    /** The maximum number of change outputs. */
    public int change = 1;
}
