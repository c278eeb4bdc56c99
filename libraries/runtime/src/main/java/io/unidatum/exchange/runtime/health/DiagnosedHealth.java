package io.unidatum.exchange.runtime.health;

/** Health that explains its status with a {@link Diagnosis}. */
public interface DiagnosedHealth extends ComponentHealth {
    Diagnosis diagnosis();

    @Override
    default HealthStatus status() {
        return diagnosis().status();
    }
}
