package io.unidatum.exchange.network;

import static io.unidatum.exchange.network.ScriptedNode.print;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.anvil.EthereumDevnet;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.LongSupplier;

/**
 * Generates an Ethereum chain for a {@link ScriptedNode}, with blocks that a real node would take long to make. In the
 * last transaction of each block, after everything else, a contract pays an ether and a million units of the test token
 * to a given address.
 */
public final class SyntheticChain implements ScriptedNode.Script {
    private static final HexFormat HEX = HexFormat.of();
    private static final String CONTRACT = "0x" + "c0".repeat(20);
    private static final String TRANSFER = "0xddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef";
    private static final int INDEX_BITS = 20;
    private static final String HEADER = """
            {"number":"0x%x","hash":"%s","parentHash":"%s","timestamp":"0x%x","gasUsed":"0x%x","transactions":""";
    private static final String TRANSACTION = """
            {"hash":"%s","from":"%s","to":"%s","value":"0x0","input":"0x%s"}""";
    private static final String RECEIPT = """
            {"transactionHash":"%s","blockHash":"%s","from":"%s","status":"0x1","gasUsed":"0x%x",\
            "effectiveGasPrice":"0x7","logsBloom":"0x%s","logs":""";
    private static final String LOG = """
            {"address":"%s","topics":[%s],"data":"%s","blockNumber":"0x%x","transactionHash":"%s",\
            "transactionIndex":"0x0","blockHash":"%s","logIndex":"0x0","removed":false}""";
    private static final String CALL = """
            {"from":"%s","gas":"0x0","gasUsed":"0x0","to":"%s","input":"0x","value":"%s","type":"CALL\"""";

    private final Content content;
    private final String recipient;
    private final LongSupplier height;

    /** The kinds of block that can be generated. Every kind except ORDINARY uses 200 million gas. */
    public enum Content {
        /** A typical block with 20 transactions that call contracts. */
        ORDINARY(20, 4, 8, 1, 3_000_000),
        /** A block filled with empty log events, which cost 375 gas each. */
        EVENTS(13, 41_026, 0, 0, 200_000_000),
        /** A block filled with internal calls that transfer no ether, which cost 100 gas each. */
        CALLS(13, 0, 153_847, 0, 200_000_000),
        /** A block filled with internal calls that transfer ether, which cost 6,800 gas each. */
        PAYMENTS(13, 0, 0, 2_263, 200_000_000),
        /** A block filled with minimal transactions, which cost 12,000 gas each. */
        TRANSACTIONS(16_667, 0, 0, 0, 200_000_000);

        private final int transactions;
        private final int events;
        private final int calls;
        private final int payments;
        private final long gas;

        Content(final int transactions, final int events, final int calls, final int payments, final long gas) {
            this.transactions = transactions;
            this.events = events;
            this.calls = calls;
            this.payments = payments;
            this.gas = gas;
        }
    }

    @FunctionalInterface
    private interface Element {
        void write(long number) throws IOException;
    }

    public SyntheticChain(final Content content, final String recipient, final LongSupplier height) {
        this.content = content;
        this.recipient = recipient.toLowerCase(Locale.ROOT);
        this.height = height;
    }

    @Override
    public void write(final String method, final JsonNode parameters, final OutputStream out) throws IOException {
        final String first = parameters.path(0).asText();
        final long number =
                first.startsWith("0x") ? new BigInteger(first.substring(2), 16).longValue() : height.getAsLong();
        switch (method) {
            case "eth_chainId" -> print(out, "\"0x" + Long.toHexString(EthereumDevnet.CHAIN_ID) + '"');
            case "eth_syncing" -> print(out, "false");
            case "eth_getBlockByNumber" -> block(out, number, parameters.path(1).asBoolean());
            case "eth_getBlockReceipts" -> eachTransaction(out, number, id -> receipt(out, id));
            case "eth_getTransactionReceipt" -> receipt(out, number);
            case "debug_traceTransaction" -> trace(out, number);
            case "debug_traceBlockByHash" ->
                eachTransaction(out, number, id -> {
                    print(out, "{\"txHash\":\"" + word(id) + "\",\"result\":");
                    trace(out, id);
                    print(out, "}");
                });
            default -> print(out, "null");
        }
    }

    private void block(final OutputStream out, final long number, final boolean isFull) throws IOException {
        if (number > height.getAsLong()) {
            print(out, "null");
            return;
        }
        print(out, HEADER.formatted(number, word(number), word(number - 1), number, content.gas));
        eachTransaction(
                out,
                number,
                id -> print(
                        out,
                        isFull
                                ? TRANSACTION.formatted(word(id), address(id), CONTRACT, "00".repeat(100))
                                : '"' + word(id) + '"'));
        print(out, "}");
    }

    private void receipt(final OutputStream out, final long id) throws IOException {
        final long gas = content.gas / content.transactions;
        print(out, RECEIPT.formatted(word(id), word(id >> INDEX_BITS), address(id), gas, "00".repeat(256)));
        final String empty = log(id, CONTRACT, "", "0x");
        array(
                out,
                content.events + (isLast(id) ? 1 : 0),
                index -> print(out, index < content.events ? empty : tokenDeposit(id)));
        print(out, "}");
    }

    private String tokenDeposit(final long id) {
        final String topics =
                "\"%s\",\"%s\",\"0x%s\"".formatted(TRANSFER, word(id), "0".repeat(24) + recipient.substring(2));
        return log(id, EthereumDevnet.TOKEN, topics, word(1_000_000));
    }

    private void trace(final OutputStream out, final long id) throws IOException {
        print(out, CALL.formatted(address(id), CONTRACT, "0x0") + ",\"calls\":");
        final String empty = call(CONTRACT, "0x0");
        final int others = content.calls + content.payments;
        array(out, others + (isLast(id) ? 1 : 0), index -> {
            if (index < content.calls) {
                print(out, empty);
            } else if (index < others) {
                print(out, call(address(id << INDEX_BITS | index), "0x1"));
            } else {
                print(out, call(recipient, "0xde0b6b3a7640000"));
            }
        });
        print(out, "}");
    }

    private void eachTransaction(final OutputStream out, final long block, final Element element) throws IOException {
        array(out, content.transactions, index -> element.write(block << INDEX_BITS | index));
    }

    private boolean isLast(final long id) {
        return id % (1 << INDEX_BITS) == content.transactions - 1;
    }

    private static void array(final OutputStream out, final int length, final Element element) throws IOException {
        out.write('[');
        for (int i = 0; i < length; i++) {
            if (i > 0) {
                out.write(',');
            }
            element.write(i);
        }
        out.write(']');
    }

    private static String log(final long id, final String contract, final String topics, final String data) {
        return LOG.formatted(contract, topics, data, id >> INDEX_BITS, word(id), word(id >> INDEX_BITS));
    }

    private static String call(final String to, final String value) {
        return CALL.formatted(CONTRACT, to, value) + "}";
    }

    private static String word(final long number) {
        return "0x" + "0".repeat(48) + HEX.toHexDigits(number);
    }

    private static String address(final long number) {
        return "0x" + "a".repeat(24) + HEX.toHexDigits(number);
    }
}
