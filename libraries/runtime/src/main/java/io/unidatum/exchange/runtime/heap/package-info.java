/** Watches the heap of a process. Start at {@link io.unidatum.exchange.runtime.heap.HeapMonitor}. */
package io.unidatum.exchange.runtime.heap;
