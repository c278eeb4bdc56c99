package io.unidatum.exchange.audit.reconciliation;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** The differences that were found, and counts of what was compared. Stored as part of a {@link ScanProgress}. */
@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
final class ScanFindings {
    /** Differences beyond this limit are counted but not stored. */
    private static final int MAX_KEPT = 1_000;

    List<Difference> differences = new ArrayList<>();
    long differenceCount;
    long accounts;
    long balances;
    long assets;
    long wallets;
    long transfers;
    long sequence;

    /** The amount of DEC that is missing from the wallets on chain, in base units. */
    BigDecimal loss = BigDecimal.ZERO;

    void add(final Difference difference) {
        differenceCount++;
        if (differences.size() < MAX_KEPT) {
            differences.add(difference);
        }
    }

    void addDifferences(final ScanFindings other) {
        other.differences.forEach(this::add);
        differenceCount += other.differenceCount - other.differences.size();
    }

    void addAll(final ScanFindings other) {
        addDifferences(other);
        accounts += other.accounts;
        balances += other.balances;
        assets += other.assets;
        wallets += other.wallets;
        transfers += other.transfers;
        sequence = Math.max(sequence, other.sequence);
        loss = loss.add(other.loss);
    }
}
