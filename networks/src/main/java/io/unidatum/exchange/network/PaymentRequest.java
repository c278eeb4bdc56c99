package io.unidatum.exchange.network;

import java.math.BigInteger;
import java.util.List;

/** What the keeper of the keys is asked to sign. Each action reads the fields that it needs. */
public final class PaymentRequest {
    public String network;

    /** The event up to which the journal has to be known. */
    public long sequence;

    /** Of the payment or the withdrawal that is meant, or from which on payments are listed. */
    public long number;

    public List<Long> withdrawals = List.of();
    public int wallet;

    /** The sender's next nonce by the chain. */
    public long nonce;

    /** Whose deposit address is meant; 0 for none. */
    public int account;

    /** One of the wallets, or the cold address. */
    public String recipient;

    public String asset;
    public BigInteger units = BigInteger.ZERO;
    public Price price = new Price(0, BigInteger.ZERO, BigInteger.ZERO);
    public List<Payment.Spent> coins = List.of();

    /** Into how many coins the rest goes. */
    public int change = 1;
}
