package io.unidatum.exchange.custody.session;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.unidatum.exchange.runtime.health.DiagnosedHealth;
import io.unidatum.exchange.runtime.health.Diagnosis;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/**
 * The health of one network. Only the diagnosis is always present.
 *
 * @param troubles the messages of all current alerts.
 * @param alarm whether funds are at risk.
 */
public record NetworkHealth(
        @JsonUnwrapped Diagnosis diagnosis,
        List<String> troubles,
        Boolean alarm,
        @JsonUnwrapped Scan scan,
        @JsonUnwrapped Payouts payouts)
        implements DiagnosedHealth {
    /** The chain tip, the last block scanned, and the number of deposits that are due to be credited. */
    public record Scan(long height, long scannedHeight, long due) {}

    /**
     * The hot wallets and the withdrawals that wait for them.
     *
     * @param wallets the free balances by asset; null until they have been read.
     * @param reserve the amount left for fees, in the network's coin; null until it has been read.
     */
    public record Payouts(
            Map<String, String> wallets, BigDecimal reserve, int waitingWithdrawals, List<String> walletAddresses) {}

    public static NetworkHealth of(final Diagnosis diagnosis) {
        return new NetworkHealth(diagnosis, null, null, null, null);
    }

    public NetworkHealth with(final Diagnosis newDiagnosis) {
        return new NetworkHealth(newDiagnosis, troubles, alarm, scan, payouts);
    }
}
