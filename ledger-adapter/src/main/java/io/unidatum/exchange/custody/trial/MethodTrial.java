package io.unidatum.exchange.custody.trial;

import com.fasterxml.jackson.core.JsonParser;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.runtime.Finding;
import io.unidatum.exchange.runtime.Finding.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Calls each method that reading blocks does not need, since a node or a proxy may forbid single methods. The
 * parameters name nothing that exists, so any answer to the method itself passes, and nothing can be broadcast.
 */
record MethodTrial(NetworkSettings settings, JsonRpc node, String what, Consumer<Finding> findings) {
    private static final String NO_ID = "0".repeat(63) + "1";
    private static final String NO_ADDRESS = "0x" + "0".repeat(40);
    private static final String PAYS = "no withdrawal could be paid";

    private static final List<Probe> BITCOIN = List.of(
            new Probe(Need.ALWAYS, "coins could not be verified", "gettxout", NO_ID, 0, true),
            new Probe(Need.ALWAYS, "deposits in the mempool could not be found", "getrawmempool"),
            new Probe(Need.ALWAYS, "transactions in the mempool could not be read", "getrawtransaction", NO_ID, 0),
            new Probe(Need.TO_PAY, PAYS, "sendrawtransaction", "00"),
            new Probe(Need.TO_PAY_IF_KNOWN, "fees could not follow its estimate", "estimatesmartfee", 3),
            new Probe(Need.TO_PAY_IF_KNOWN, "fees could not follow its minimum", "getmempoolinfo"),
            new Probe(
                    Need.OPTIONAL,
                    "a fee increase could take hours to outbid a recipient's own transaction",
                    "getmempoolentry",
                    NO_ID),
            new Probe(
                    Need.OPTIONAL,
                    "it could not find earlier coins of the wallet and the cold address",
                    "scantxoutset",
                    "status"));

    private static final List<Probe> ETHEREUM = List.of(
            new Probe(Need.TO_PAY, PAYS, "eth_sendRawTransaction", "0x00"),
            new Probe(Need.TO_PAY, PAYS, "eth_estimateGas", Map.of("from", NO_ADDRESS, "to", NO_ADDRESS)),
            new Probe(Need.TO_PAY, PAYS, "eth_call", Map.of("to", NO_ADDRESS), "latest"),
            new Probe(Need.TO_PAY, PAYS, "eth_maxPriorityFeePerGas"),
            new Probe(Need.TO_PAY, PAYS, "eth_getTransactionCount", NO_ADDRESS, "latest"),
            new Probe(Need.TO_PAY, PAYS, "eth_getCode", NO_ADDRESS, "latest"),
            new Probe(Need.TO_PAY, "sent payments could not be looked up", "eth_getTransactionByHash", "0x" + NO_ID),
            new Probe(Need.OPTIONAL, "very large blocks could not be read", "eth_getTransactionReceipt", "0x" + NO_ID),
            new Probe(
                    Need.OPTIONAL,
                    "very large blocks could not be read",
                    "eth_getLogs",
                    Map.of("address", NO_ADDRESS)));

    private enum Need {
        ALWAYS,
        TO_PAY,
        /** Payments do without a method that the node does not know, but wait for one that it declines. */
        TO_PAY_IF_KNOWN,
        OPTIONAL
    }

    private record Probe(Need need, String consequence, String method, Object... parameters) {}

    /**
     * Reports each method that is not served.
     *
     * @throws NodeException if the node does not answer.
     */
    void run() throws NodeException {
        boolean areAllServed = true;
        for (final Probe probe : settings.isBitcoin() ? BITCOIN : ETHEREUM) {
            areAllServed &= isServed(probe);
        }
        if (areAllServed) {
            findings.accept(new Finding(Verdict.OK, what, "serves the methods for payments"));
        }
    }

    private boolean isServed(final Probe probe) throws NodeException {
        try {
            node.call(MethodTrial::skip, probe.method(), probe.parameters());
            return true;
        } catch (final NodeException ex) {
            final boolean isForbidden = ex.kind() == NodeException.Kind.DECLINED;
            if (!isForbidden && !ex.rpcError().orElseThrow(() -> ex).isUnknownMethod()) {
                return true;
            }
            final boolean pays = settings.payoutKey() != null;
            final boolean isRequired =
                    switch (probe.need()) {
                        case ALWAYS -> true;
                        case TO_PAY -> pays;
                        case TO_PAY_IF_KNOWN -> pays && isForbidden;
                        case OPTIONAL -> false;
                    };
            findings.accept(new Finding(
                    isRequired ? Verdict.FAILED : Verdict.BEWARE,
                    what,
                    (isForbidden ? "forbids " : "lacks ") + probe.method() + ", so " + probe.consequence()));
            return false;
        }
    }

    /** A full mempool's list is too large to be kept. */
    private static Boolean skip(final JsonParser result) throws IOException {
        result.skipChildren();
        return true;
    }
}
