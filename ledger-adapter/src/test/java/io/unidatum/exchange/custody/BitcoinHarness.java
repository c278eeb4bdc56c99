package io.unidatum.exchange.custody;

import io.unidatum.exchange.fixtures.chains.TestBitcoin;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.address.Addresses;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A harness on a {@link TestBitcoin}, whose wallet starts with one coin of 1 BTC and whose cold address has 20. */
public abstract class BitcoinHarness extends NetworkHarness {
    public static final int FIRST_OWNER = 2;
    public static final String FIRST = TestNetwork.bitcoinAddress(FIRST_OWNER);
    public static final String SECOND = TestNetwork.bitcoinAddress(4);
    public static final String COLD = TestNetwork.bitcoinAddress(3);
    public static final String STATES = "SELECT string_agg(state::text, ' ' ORDER BY withdrawal_id) FROM withdrawals";
    static final String OPEN = "SELECT count(DISTINCT payment) FROM network_transactions WHERE closed_at IS NULL";

    public TestBitcoin chain;

    @Override
    protected final void prepare() throws Exception {
        chain = TestBitcoin.launch();
        chain.fund(COLD, List.of(20 * ONE));
        configure(COLD, 3_600);
    }

    @BeforeEach
    final void fundTheWallet() throws Exception {
        chain.fund(new Addresses(settings).wallets().get(0), List.of(ONE));
        chain.mineEmpty(1);
        catchUp();
        runUntil("SELECT count(*) FROM network_opened_addresses", "2");
    }

    @AfterEach
    final void stopChain() {
        CloseHelper.close(chain);
    }

    public final void configure(final String cold, final int replaceAfterS) {
        settings = TestNetwork.bitcoin(
                chain.url(), "\"cold_address\": \"%s\", \"replace_after_s\": %d,".formatted(cold, replaceAfterS));
    }

    public final void catchUp() throws Exception {
        final long height = chain.call("getblockcount").asLong();
        final String tip = chain.call("getblockhash", height).asText();
        runUntil("SELECT hash FROM network_blocks ORDER BY height DESC LIMIT 1", tip);
    }

    /** Waits for the only transaction in the mempool, and returns its id. */
    public final String awaitPayment() throws Exception {
        runUntil(() -> chain.pool().size(), 1);
        return chain.pool().get(0);
    }

    /** Gives the mempool's transactions the two confirmations that they need. */
    public final void confirm() throws Exception {
        chain.minePool();
        chain.mineEmpty(1);
    }

    /** Pays a withdrawal to its end, and returns its transaction's id. */
    final String complete(final long amount, final String address) throws Exception {
        final long id = withdraw(BTC, amount, address);
        final String transaction = awaitPayment();
        confirm();
        runUntil("SELECT state FROM withdrawals WHERE withdrawal_id = " + id, "2");
        vault.end(id);
        runUntil(OPEN, "0");
        return transaction;
    }

    final String raw(final int version) throws Exception {
        return text("SELECT raw FROM network_transactions WHERE version = " + version + " ORDER BY payment LIMIT 1");
    }
}
