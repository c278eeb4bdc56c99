package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.benchmarks.Settings;
import java.util.List;
import java.util.Locale;

/** The parts of the benchmark: four flows, and two further measurements in the database of {@link #TRADING}. */
enum LedgerPart {
    MAKERS,
    UUIDS,
    TRADING,
    ACCOUNTS,
    COPY,
    IDLE;

    private static final int FEW_ACCOUNTS = 100;
    private static final int MANY_ACCOUNTS = 100_000;

    /**
     * Returns the parts that {@code PART} selects.
     *
     * @throws IllegalArgumentException if one of them lacks its flow.
     */
    static List<LedgerPart> chosen(final Settings settings) {
        final List<LedgerPart> parts = settings.parts(List.of(values()));
        for (final LedgerPart part : parts) {
            if (!part.isFlow() && !parts.contains(TRADING)) {
                throw new IllegalArgumentException("PART=" + part.label() + " needs trading beside it");
            }
        }
        return parts;
    }

    boolean isFlow() {
        return this != COPY && this != IDLE;
    }

    TraderFlow flow(final long seed) {
        return switch (this) {
            case MAKERS -> new MakerFlow(false, seed);
            case UUIDS -> new MakerFlow(true, seed);
            case TRADING, COPY, IDLE -> new TradingFlow(FEW_ACCOUNTS, seed);
            case ACCOUNTS -> new TradingFlow(MANY_ACCOUNTS, seed);
        };
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
