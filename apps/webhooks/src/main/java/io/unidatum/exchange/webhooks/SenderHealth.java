package io.unidatum.exchange.webhooks;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.unidatum.exchange.runtime.health.DiagnosedHealth;
import io.unidatum.exchange.runtime.health.Diagnosis;

/** The health of the webhook sender. {@code busy} counts the deliveries in flight, and is null while it is DOWN. */
public record SenderHealth(@JsonUnwrapped Diagnosis diagnosis, Integer busy) implements DiagnosedHealth {}
