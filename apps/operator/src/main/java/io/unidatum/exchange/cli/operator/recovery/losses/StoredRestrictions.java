package io.unidatum.exchange.cli.operator.recovery.losses;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Applies each {@link StoredRestriction} of a replaced database to the restored one. */
public record StoredRestrictions(RestoredLedger ledger, ReplacedDatabase replaced) {
    /**
     * Applies them, and describes the changes. It does nothing once the log-ins have been compared, because a later
     * difference may be a customer's or an operator's decision.
     */
    public List<String> apply(final boolean dryRun) throws SQLException {
        if (ledger.isCompared(replaced)) {
            return List.of();
        }
        final Connection restored = ledger.connection();
        final Set<StoredRestriction> kinds = EnumSet.noneOf(StoredRestriction.class);
        for (final StoredRestriction kind : StoredRestriction.values()) {
            if (kind.existsIn(restored)) {
                kinds.add(kind);
            }
        }
        final long common = ledger.lastCommonSequence(replaced);
        final List<String> effects = new ArrayList<>();
        ledger.transact(
                !dryRun,
                () -> replaced.eachRestriction(common, row -> {
                    final StoredRestriction kind = StoredRestriction.valueOf(row.getString(1));
                    if (kinds.contains(kind)) {
                        effects.addAll(kind.apply(restored, RecordedChange.json(row, 2)));
                    }
                }));
        return effects;
    }
}
