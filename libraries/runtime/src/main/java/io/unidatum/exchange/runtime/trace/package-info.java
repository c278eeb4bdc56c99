/**
 * OpenTelemetry tracing of sampled requests across the exchange's processes. Start reading at
 * {@link io.unidatum.exchange.runtime.trace.Tracing}.
 */
package io.unidatum.exchange.runtime.trace;
