package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.anvil.EthereumDevnet;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Generates EVM programs that pay deposit addresses through nested calls, some of which revert. Each program creates
 * the contracts that it calls. The same seed produces the same programs.
 */
public final class RandomContracts {
    /** Every amount is a multiple of this, which is above the minimum deposit. */
    private static final BigInteger UNIT = BigInteger.TEN.pow(16);

    private static final int MAX_DEPTH = 3;
    private static final int MAX_STEPS = 3;
    private static final int WORD_DIGITS = 64;
    private static final String GAS_LIMIT = "0x500000";

    private static final String STOP = "00";
    private static final String ADDRESS = "30";
    private static final String POP = "50";
    private static final String MSTORE = "52";
    private static final String PUSH0 = "5f";
    private static final String PUSH20 = "73";
    private static final String PUSH32 = "7f";
    private static final String DUP5 = "84";
    private static final String DUP6 = "85";
    private static final String CREATE = "f0";
    private static final String CALL = "f1";
    private static final String CALLCODE = "f2";
    private static final String DELEGATECALL = "f4";
    private static final String STATICCALL = "fa";
    private static final String REVERT = "fd";
    private static final String INVALID = "fe";
    private static final String SELFDESTRUCT = "ff";

    /** GAS, PUSH1 1, SHR: forwards half the gas, so that the caller can continue if the callee fails. */
    private static final String HALF_THE_GAS = "5a60011c";

    private static final String NO_DATA = PUSH0.repeat(4);

    /** A template for ten bytes of init code that return the code after them; the placeholder is that code's length. */
    private static final String DEPLOYER = "61%04x80600a5f395ff3";

    private final Random random;
    private final List<String> targets;
    private final boolean selfDestructs;
    private final List<String> installed = new ArrayList<>();

    /**
     * Creates a generator of programs that pay the target addresses. {@code selfDestructs} allows them to use
     * SELFDESTRUCT, which some tracers report incorrectly.
     */
    public RandomContracts(final long seed, final List<String> targets, final boolean selfDestructs) {
        random = new Random(seed);
        this.targets = targets;
        this.selfDestructs = selfDestructs;
    }

    /** Installs programs in advance: SELFDESTRUCT treats a contract from an earlier transaction differently. */
    public void install(final EthereumDevnet node, final int count) throws IOException {
        for (int i = 0; i < count; i++) {
            final String address = "0x%040x".formatted(new BigInteger(160, random));
            node.call("anvil_setCode", address, "0x" + next());
            installed.add(address);
        }
    }

    /** Runs a new or an installed program from an account that sends nothing else; returns the transaction's id. */
    public String send(final EthereumDevnet node) throws IOException {
        final Map<String, String> transaction = new HashMap<>();
        transaction.put("from", node.call("eth_accounts").get(1).asText());
        transaction.put("gas", GAS_LIMIT);
        transaction.put("value", "0x" + endowment(MAX_DEPTH).toString(16));
        if (!installed.isEmpty() && random.nextBoolean()) {
            transaction.put("to", installed.remove(0));
        } else {
            transaction.put("data", "0x" + next());
        }
        return node.call("eth_sendTransaction", transaction).asText();
    }

    /** The next program, in hex. */
    public String next() {
        return program(MAX_DEPTH);
    }

    private String program(final int depth) {
        final StringBuilder code = new StringBuilder();
        for (int steps = 1 + random.nextInt(MAX_STEPS); steps > 0; steps--) {
            code.append(depth == 0 ? payment() : step(depth - 1));
        }
        return code + ending();
    }

    private String step(final int depth) {
        return switch (random.nextInt(5)) {
            case 0 -> create(program(depth), endowment(depth)) + POP;
            case 1, 2 -> {
                final String code = program(depth);
                yield create(DEPLOYER.formatted(code.length() / 2) + code, BigInteger.ZERO)
                        + callCreated(depth).repeat(1 + random.nextInt(2))
                        + POP;
            }
            default -> payment();
        };
    }

    /** Encodes a payment. Some use CALLCODE, which specifies a recipient and a value but transfers nothing. */
    private String payment() {
        final BigInteger value = UNIT.multiply(BigInteger.valueOf(1 + random.nextInt(3)));
        return NO_DATA + push(value) + target() + HALF_THE_GAS + (random.nextInt(6) == 0 ? CALLCODE : CALL) + POP;
    }

    /** Calls the address on top of the stack, and leaves it there. */
    private String callCreated(final int depth) {
        return switch (random.nextInt(6)) {
            case 0 -> NO_DATA + DUP5 + HALF_THE_GAS + DELEGATECALL + POP;
            case 1 -> NO_DATA + DUP5 + HALF_THE_GAS + STATICCALL + POP;
            default -> NO_DATA + push(endowment(depth)) + DUP6 + HALF_THE_GAS + CALL + POP;
        };
    }

    private String ending() {
        return switch (random.nextInt(12)) {
            case 0, 1 -> PUSH0 + PUSH0 + REVERT;
            case 2 -> INVALID;
            case 3, 4, 5 -> selfDestructs ? ADDRESS + SELFDESTRUCT : STOP;
            case 6, 7 -> selfDestructs ? target() + SELFDESTRUCT : STOP;
            default -> STOP;
        };
    }

    private String target() {
        return PUSH20 + targets.get(random.nextInt(targets.size())).substring(2);
    }

    private static String create(final String initCode, final BigInteger value) {
        final StringBuilder code = new StringBuilder();
        final String padded = initCode + "0".repeat(WORD_DIGITS);
        for (int at = 0; at < initCode.length(); at += WORD_DIGITS) {
            code.append(PUSH32)
                    .append(padded, at, at + WORD_DIGITS)
                    .append(push(at / 2))
                    .append(MSTORE);
        }
        return code + push(initCode.length() / 2) + PUSH0 + push(value) + CREATE;
    }

    /** Returns an amount that usually, but not always, funds a program of this depth, so that some calls fail. */
    private static BigInteger endowment(final int depth) {
        return UNIT.shiftLeft(2 * depth + 2);
    }

    private static String push(final int value) {
        return "61%04x".formatted(value);
    }

    private static String push(final BigInteger value) {
        return "67%016x".formatted(value);
    }
}
