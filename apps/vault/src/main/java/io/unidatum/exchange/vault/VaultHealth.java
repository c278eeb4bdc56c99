package io.unidatum.exchange.vault;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.unidatum.exchange.runtime.health.DiagnosedHealth;
import io.unidatum.exchange.runtime.health.Diagnosis;

/**
 * The health of the vault.
 *
 * @param sequence the last journal event that it has read.
 * @param signed the number of payments that it remembers.
 * @param record the identity of its file.
 * @param promoted whether it has taken over, although {@code VAULT_STANDBY} still names it as a standby.
 */
public record VaultHealth(
        @JsonUnwrapped Diagnosis diagnosis, long sequence, int signed, String record, boolean promoted)
        implements DiagnosedHealth {}
