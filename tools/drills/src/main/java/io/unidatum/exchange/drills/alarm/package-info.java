/**
 * Tests the alerts in {@code deploy/observability}: each must fire in a real Prometheus on a real fault, and resolve
 * after its runbook steps.
 *
 * <p>Start with {@link io.unidatum.exchange.drills.alarm.AlarmCases}.
 */
package io.unidatum.exchange.drills.alarm;
