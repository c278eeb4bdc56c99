package io.unidatum.exchange.decoin;

import io.unidatum.exchange.protocol.Decimal8;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds settlement's section of {@code /health}. */
final class SettlementHealth {
    private static final String UP = "UP";
    private static final String DEGRADED = "DEGRADED";
    private static final String DOWN = "DOWN";

    private SettlementHealth() {}

    /** Returns a report that contains only the reason why settlement is waiting. */
    static Map<String, Object> waiting(final String message) {
        final Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("status", DOWN);
        facts.put("state", "WAITING");
        facts.put("message", "settlement waits, trading continues: " + message);
        return facts;
    }

    static Map<String, Object> of(final SettlementContext context, final SettlementSession session) {
        final Map<String, Object> facts = new LinkedHashMap<>();
        final ChainGuard guard = session.guard();
        final WalletBook book = session.book();
        if (guard.verdict() != null) {
            put(
                    facts,
                    DOWN,
                    "STOPPED",
                    "settlement has stopped, trading continues: " + guard.verdict()
                            + ". See 'exchange manual settlement#when-settlement-has-stopped'");
        } else if (!guard.isTrusted()) {
            put(facts, DOWN, "WAITING", "settlement waits, trading continues: " + guard.suspicion());
        } else {
            final String trouble = trouble(context, session);
            put(facts, trouble == null ? UP : DEGRADED, "RUNNING", trouble == null ? activity(session) : trouble);
        }
        facts.put("node", String.valueOf(context.nodeUrl));
        facts.put("height", guard.nodeHeight());
        facts.put("pendingTransfers", book.open().size());
        facts.put("stuckTransfers", book.open(OpenTransfer.State.STUCK).size());
        facts.put("custodyDifference", book.custodyDifference());
        facts.put("unplannedDifference", book.unplannedDifference());
        facts.put("shortage", Math.max(0, shortage(session)));
        facts.put("journalSequence", session.sequence());
        facts.put("developmentFunding", context.developmentFunding);
        facts.put("custodyMode", context.custodyMode.code());
        facts.put("windowMs", session.windowMs());
        session.counts().addTo(facts);
        final Batch batch = session.lastBatch();
        if (batch != null) {
            final Map<String, Object> last = new LinkedHashMap<>();
            last.put("id", batch.id());
            last.put("journalSequence", batch.sequence());
            last.put("trades", batch.trades());
            last.put("transfers", batch.transfers().size());
            last.put("amount", batch.amount());
            last.put("merkleRoot", batch.root() == null ? "" : HexFormat.of().formatHex(batch.root()));
            facts.put("lastBatch", last);
        }
        return facts;
    }

    /** Returns the most severe problem of a running settlement; null if there is none. */
    private static String trouble(final SettlementContext context, final SettlementSession session) {
        final int stuck = session.book().open(OpenTransfer.State.STUCK).size();
        final long shortage = shortage(session);
        if (stuck > 0) {
            return stuck + " transfers are pending for more than " + context.stuckAfterMs
                    + " ms: check that the node still makes blocks; settlement continues";
        }
        if (session.doubt() != null) {
            return "the node did not answer a post, which is looked up before it is repeated: " + session.doubt();
        }
        if (session.writer().failuresInARow() > 0) {
            return "the node refuses transfers (" + session.writer().lastFailure()
                    + "): settlement tries again with new ones";
        }
        if (shortage > 0 && !context.developmentFunding) {
            return "the wallets hold " + Decimal8.format(shortage) + " DEC less than the ledger: send this amount to "
                    + clearingAddress(session.book());
        }
        if (session.survey().advice() != null) {
            return session.survey().advice();
        }
        if (session.survey().isDone() && session.space().carries() <= SettlementContext.STOCK_BLOCK_CAP) {
            return "a block of the node carries only "
                    + Decimal8.format(session.space().carries())
                    + " DEC: start its validator with a larger stake, and do not set DECOIN_BLOCK_CAP";
        }
        return null;
    }

    private static String activity(final SettlementSession session) {
        if (!session.isReady()) {
            return "comparing the wallets with the chain";
        }
        final long old = session.book().oldWallets();
        return old > 0 ? "settling, and moving DEC to the new custody seed: " + old + " wallets are left" : "settling";
    }

    /** Returns the shortage, or 0 until the first window has read the ledger. */
    private static long shortage(final SettlementSession session) {
        return session.sequence() < 0 ? 0 : session.book().shortage();
    }

    private static String clearingAddress(final WalletBook book) {
        return book.activeWallets().stream()
                .filter(Wallet::isClearing)
                .min(Comparator.comparing(Wallet::isOld))
                .map(Wallet::address)
                .orElseThrow();
    }

    private static void put(
            final Map<String, Object> facts, final String status, final String state, final String message) {
        facts.put("status", status);
        facts.put("state", state);
        facts.put("message", message);
    }
}
