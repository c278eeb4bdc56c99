/**
 * Duty cycles that sleep until there is work, for machines with fewer cores than threads.
 * {@link io.unidatum.exchange.runtime.duty.DriverLoop} runs a media driver and its agents on one thread, which the
 * network wakes; {@link io.unidatum.exchange.runtime.duty.WakeGroup} lets the threads of a process wake each other.
 */
package io.unidatum.exchange.runtime.duty;
