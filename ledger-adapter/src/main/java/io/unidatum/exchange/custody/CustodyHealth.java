package io.unidatum.exchange.custody;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.unidatum.exchange.custody.session.NetworkHealth;
import io.unidatum.exchange.runtime.health.DiagnosedHealth;
import io.unidatum.exchange.runtime.health.Diagnosis;
import java.util.Map;

/**
 * Custody's section of the ledger adapter's health.
 *
 * @param pausedAssets the number of assets whose withdrawals are paused; null until the pauses have been read.
 * @param networks written as one nested object per network, under its name.
 */
public record CustodyHealth(
        @JsonUnwrapped Diagnosis diagnosis,
        Integer pausedAssets,
        @JsonAnyGetter Map<String, NetworkHealth> networks) implements DiagnosedHealth {
    static final CustodyHealth INITIAL = new CustodyHealth(Diagnosis.UP, null, Map.of());
}
