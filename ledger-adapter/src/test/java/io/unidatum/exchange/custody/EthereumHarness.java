package io.unidatum.exchange.custody;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.fixtures.chains.Anvil;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.List;

/** A network harness with a real Ethereum node. */
public abstract class EthereumHarness extends NetworkHarness {
    public static final BigInteger FINNEY = BigInteger.TEN.pow(15);
    public static final BigInteger ETHER = BigInteger.TEN.pow(18);
    public static final String OUTSIDE = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";

    public EthereumDevnet anvil;

    /** Returns the JSON settings common to a class's tests, each followed by a comma. */
    abstract String usual();

    @Override
    protected void prepare() throws Exception {
        anvil = Anvil.shared();
        settings = TestNetwork.settings(List.of(anvil.url()), usual());
    }

    /** Starts the adapter again with further settings. */
    public final void restart(final String more, final URI... nodes) {
        settings = TestNetwork.settings(nodes.length == 0 ? List.of(anvil.url()) : List.of(nodes), usual() + more);
        restart();
    }

    /** Freezes an address, as a token's issuer can. */
    public final void freeze(final String address) throws IOException {
        anvil.send(
                EthereumDevnet.TOKEN,
                BigInteger.ZERO,
                "000af2a1" + "0".repeat(24) + address.substring(2) + "%064x".formatted(1));
    }
}
