package io.unidatum.exchange.network;

import io.unidatum.exchange.network.Broadcast.Outcome;
import java.io.Serializable;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The error object of a JSON-RPC response, with its texts shortened. Node implementations share few codes, so most
 * errors are recognised by their wording. One that is not recognised is never evidence.
 *
 * @param code 0 if the node gave none.
 * @param data empty if the node gave none.
 */
public record RpcError(int code, String message, String data) implements Serializable {
    private static final int EXECUTION_REVERTED = 3;
    private static final int ALREADY_IN_CHAIN = -27;
    private static final int WARMING_UP = -28;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int NO_SUCH_METHOD = -32_601;

    private static final Set<String> SIMULATIONS = Set.of("eth_call", "eth_estimateGas");
    private static final Set<String> BROADCASTS = Set.of("eth_sendRawTransaction", "sendrawtransaction");

    /** The codes for rate limits of Infura (-32005), Alchemy (-32016), BlockVision (-32605) and QuickNode. */
    private static final Set<Integer> RATE_CODES =
            Set.of(-32_005, -32_007, -32_008, -32_009, -32_012, -32_016, -32_605);

    /** Nodes use the same codes for other limits, such as those on a batch, on a request's size or on gas. */
    private static final Pattern RATE_HINT =
            anyOf("\\brate", "request(?!s exceeds max batch| is too big)", "credits", "limit reached");

    private static final Pattern RATE = anyOf(
            "rate.?limit", "rate exceeded", "too many requests", "request limit", "(requests|credits) limited to");

    private static final Pattern BATCH = anyOf("batch");

    private static final Pattern SIZE = anyOf("response.* too (large|big)");

    /** Older tokens, such as USDT, end a transfer with an invalid instruction instead of a revert. */
    private static final Pattern FAILED_EXECUTION = anyOf(
            "\\brevert(ed)?\\b",
            "\\bEVM error",
            "(invalid|bad) ?(opcode|instruction|jump)",
            "out ?of ?gas",
            "gas required exceeds",
            "stack ?(underflow|limit)",
            "return data out of bounds",
            "gas uint64 overflow",
            "processing could not be completed due to an exception");

    /** A btcd without an index asks for one if the transaction is not in its mempool. */
    private static final Pattern NO_SUCH_TRANSACTION = anyOf(
            "no such mempool",
            "transaction not in mempool",
            "no information available about transaction",
            "transaction index must be enabled");

    private static final Pattern ALREADY_KNOWN =
            anyOf("already.?(known|imported|have|in.mempool)", "\\bknown transaction");
    private static final Pattern UNDERPRICED = anyOf(
            "underpriced",
            "(fee|fee ?cap|price|gas) ?(is )?too ?low",
            "(less than block|below current) base fee",
            "intrinsic gas exceeds",
            "floor data gas",
            "below (configured )?minimum",
            "ReplacementNotAllowed",
            "fee not met",
            "mempool full",
            "insufficient (absolute )?(fee|priority)",
            "under the required amount",
            "due to low fees");
    private static final Pattern CONFLICTING = anyOf(
            "nonce (is )?too low",
            "OldNonce",
            "missingorspent",
            "missing.inputs",
            "mempool-conflict",
            "already (been )?spent",
            "orphan transaction");
    private static final Pattern UNFUNDED = anyOf("insufficient ?funds", "upfront (gas )?cost exceeds");

    private static final Pattern BAD_SIGNATURE = anyOf("script-verify-flag", "failed to validate input");
    private static final Pattern NOT_SERVED =
            anyOf("pruned", "historical state", "fee estimation disabled", "not enough blocks have been observed");
    private static final Pattern UNIMPLEMENTED = anyOf("command unimplemented");
    private static final Pattern INTERNAL_ERROR = anyOf("internal (server )?error");
    private static final Pattern NOT_READY = anyOf(
            "(header|block).* not found",
            "unknown block",
            "out ?of ?range",
            "missing trie node",
            "time(d )?out",
            "deadline",
            "try again",
            "busy",
            "already in progress",
            "overloaded",
            "unavailable",
            "connection",
            "upstream",
            "syncing",
            "sync is still in progress",
            "not yet in sync",
            "not currently canonical",
            "indexing",
            "indexed yet");

    /** These limits depend on the other transactions in the mempool, and not on the recipient. */
    private static final Pattern CROWDED = anyOf(
            "pool (is )?full",
            "account limit exceeded",
            "sender is over rate limit",
            "address already reserved",
            "tries to replace pending",
            "nonce (is )?too (high|distant)",
            "with a lower nonce exists",
            "too-long-mempool-chain",
            "too-large-cluster",
            "too many potential replacements",
            "evicts more transactions");

    /** Classifies the error as a reply to a method; empty if it is not recognised. */
    Optional<ReplyClass> classify(final String method) {
        // A contract can revert with any message, so a failed execution is ruled out before other wordings are tried.
        if (isFailedExecution()) {
            return Optional.of(SIMULATIONS.contains(method) ? ReplyClass.DEFINITE : ReplyClass.PERMANENT);
        }
        if (says(NO_SUCH_TRANSACTION)
                || BROADCASTS.contains(method) && rejection().isPresent()) {
            return Optional.of(ReplyClass.DEFINITE);
        }
        if (isUnknownMethod() || isSizeLimit() || says(NOT_SERVED) || says(BAD_SIGNATURE)) {
            return Optional.of(ReplyClass.PERMANENT);
        }
        // A filter may hide behind an internal error, and a transaction that it rejects must not be resent for ever.
        final boolean isInternal = says(INTERNAL_ERROR) && !BROADCASTS.contains(method);
        final boolean isTransient = code == WARMING_UP || says(NOT_READY) || says(CROWDED) || says(RATE) || isInternal;
        return isTransient ? Optional.of(ReplyClass.TRANSIENT) : Optional.empty();
    }

    /** Returns what the error says about a transaction that was broadcast; empty if it is not recognised. */
    Optional<Outcome> rejection() {
        if (code == ALREADY_IN_CHAIN) {
            return Optional.of(Outcome.TAKEN);
        }
        if (says(ALREADY_KNOWN)) {
            // A node may also remember a transaction that it has dropped, so only a lookup proves that it has it.
            return Optional.of(Outcome.UNKNOWN);
        }
        if (says(UNDERPRICED)) {
            return Optional.of(Outcome.UNDERPRICED);
        }
        if (says(CONFLICTING)) {
            return Optional.of(Outcome.CONFLICTING);
        }
        return says(UNFUNDED) ? Optional.of(Outcome.UNFUNDED) : Optional.empty();
    }

    /** Whether the node does not serve the method at all. */
    public boolean isUnknownMethod() {
        return code == NO_SUCH_METHOD || says(UNIMPLEMENTED);
    }

    /** Whether the error reports a limit on the rate of all calls. */
    boolean isRateLimit(final String method) {
        if (code == TOO_MANY_REQUESTS) {
            return true;
        }
        if (isFailedExecution() || says(CROWDED) || rejection().isPresent()) {
            return false;
        }
        // A contract chooses the message of its revert, so in a simulation the wording alone must not pause the node.
        return RATE_CODES.contains(code) && says(RATE_HINT) || !SIMULATIONS.contains(method) && says(RATE);
    }

    /** Whether the call may succeed in a smaller batch. */
    boolean isBatchLimit() {
        return isSizeLimit() || !isFailedExecution() && says(BATCH);
    }

    /** Whether the error reports an exceeded size limit. An unrecognised message only leads to a slower fallback. */
    boolean isSizeLimit() {
        return SIZE.matcher(message).find();
    }

    private boolean isFailedExecution() {
        return code == EXECUTION_REVERTED || says(FAILED_EXECUTION);
    }

    /** Some nodes put the cause into the data. Only its beginning counts, since others put diagnostics there. */
    private boolean says(final Pattern wording) {
        return wording.matcher(message).find() || wording.matcher(data).lookingAt();
    }

    private static Pattern anyOf(final String... wordings) {
        return Pattern.compile(String.join("|", wordings), Pattern.CASE_INSENSITIVE);
    }
}
