package io.unidatum.exchange.custody;

import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.address.Addresses;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.concurrent.Callable;

/** A harness with two hot wallets, each holding 20 ether and 20,000 USD. */
public abstract class PayingHarness extends EthereumHarness {
    public static final String COLD = "0xde709f2102306220921060314715629080e2fb77";
    public static final String STATES = "SELECT string_agg(state::text, ' ' ORDER BY withdrawal_id) FROM withdrawals";
    static final String SENT = "SELECT count(*) FROM network_payouts";

    public List<String> wallets;

    @Override
    public final String usual() {
        return TestNetwork.PAYING + "\"confirmations\": 2, \"cold_address\": \"" + COLD + "\",";
    }

    @Override
    protected final void prepare() throws Exception {
        super.prepare();
        wallets = new Addresses(settings).wallets();
        for (final String wallet : wallets) {
            anvil.pay(wallet, ether(20));
            anvil.mint(wallet, BigInteger.valueOf(20_000_000_000L));
        }
    }

    /** Runs until the value equals the expected one, mining a block at each step. */
    public final void mineUntil(final Callable<?> value, final Object expected) throws Exception {
        runUntil(
                () -> {
                    anvil.mine(1);
                    return value.call();
                },
                expected);
    }

    public final void mineUntil(final String query, final String expected) throws Exception {
        mineUntil(() -> text(query), expected);
    }

    public static BigInteger ether(final long whole) {
        return ETHER.multiply(BigInteger.valueOf(whole));
    }

    /** Returns the test token's storage slot for an address's balance. */
    public final String slot(final String address) throws IOException {
        return anvil.call("web3_sha3", "0x" + "0".repeat(24) + address.substring(2) + "%064x".formatted(1))
                .asText();
    }
}
