/**
 * Clocks that do not jump when the system clock is set. {@link io.unidatum.exchange.runtime.time.SteadyClock} measures
 * elapsed time, {@link io.unidatum.exchange.runtime.time.ProcessClock} is for timeouts between the threads of a
 * process, and {@link io.unidatum.exchange.runtime.time.SlewedClock} is for externally visible timestamps.
 */
package io.unidatum.exchange.runtime.time;
