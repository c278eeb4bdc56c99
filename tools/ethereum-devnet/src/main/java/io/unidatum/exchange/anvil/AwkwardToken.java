package io.unidatum.exchange.anvil;

import java.io.IOException;
import java.math.BigInteger;
import java.util.Map;

/**
 * A token with 6 decimals whose issuer can freeze, confiscate, pause, charge a fee and rebase. Like USDT, it returns no
 * value from a transfer. Each method that changes it sends a transaction.
 */
public final class AwkwardToken {
    private static final String BALANCE_OF = "70a08231";
    private static final String CONFISCATE = "44f252a0";
    private static final String MINT = "40c10f19";
    private static final String REBASE = "bc4f2d6d";
    private static final String SET_BLOCKED = "000af2a1";
    private static final String SET_FEE = "69fe0e2d";
    private static final String SET_PAUSED = "16c38b3c";
    private static final String SET_SILENT = "f4a0740c";
    private static final String TRANSFER = "a9059cbb";
    private static final int HEX = 16;

    private final EthereumDevnet node;
    private final String contract;

    private AwkwardToken(final EthereumDevnet node, final String contract) {
        this.node = node;
        this.contract = contract;
    }

    /** Installs the contract at an address. At {@link EthereumDevnet#TOKEN} it inherits the plain token's balances. */
    public static AwkwardToken install(final EthereumDevnet node, final String contract) throws IOException {
        node.install("AwkwardToken", contract);
        return new AwkwardToken(node, contract);
    }

    public BigInteger balance(final String address) throws IOException {
        final Map<String, String> call = Map.of("to", contract, "data", "0x" + BALANCE_OF + word(address));
        return new BigInteger(node.call("eth_call", call, "latest").asText().substring(2), HEX);
    }

    /** Mints without a fee, even while the token is paused, and returns the transaction's id. */
    public String mint(final String to, final BigInteger units) throws IOException {
        return send(MINT + word(to) + EthereumDevnet.word(units));
    }

    /** Mints to a prefunded account and transfers from there. Returns the id of the transfer transaction. */
    public String transfer(final String to, final BigInteger units) throws IOException {
        mint(node.fundedAccount(), units);
        return send(TRANSFER + word(to) + EthereumDevnet.word(units));
    }

    /** Freezes or unfreezes an address. A frozen address can receive tokens but cannot send them. */
    public void freeze(final String address, final boolean isFrozen) throws IOException {
        send(SET_BLOCKED + word(address) + word(isFrozen ? 1 : 0));
    }

    /** Destroys an address's balance without a transfer event. */
    public void confiscate(final String address) throws IOException {
        send(CONFISCATE + word(address));
    }

    public void pause(final boolean isPaused) throws IOException {
        send(SET_PAUSED + word(isPaused ? 1 : 0));
    }

    /** Makes a refused transfer return false instead of reverting. */
    public void failSilently(final boolean isSilent) throws IOException {
        send(SET_SILENT + word(isSilent ? 1 : 0));
    }

    /** Makes recipients receive this percentage less than the amount in the transfer event. */
    public void chargeFee(final int percent) throws IOException {
        send(SET_FEE + word(percent));
    }

    /** Scales all balances without an event; 100 is the original scale. */
    public void rebase(final int percent) throws IOException {
        send(REBASE + word(percent));
    }

    private String send(final String data) throws IOException {
        return node.sendToToken(contract, data);
    }

    private static String word(final String address) {
        return EthereumDevnet.word(new BigInteger(address.substring(2), HEX));
    }

    private static String word(final int number) {
        return EthereumDevnet.word(BigInteger.valueOf(number));
    }
}
