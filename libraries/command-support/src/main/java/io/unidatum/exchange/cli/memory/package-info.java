/**
 * The memory model: the heap that each process needs for the exchange's capacity, and the default capacities. Start at
 * {@link io.unidatum.exchange.cli.memory.HeapModels}.
 */
package io.unidatum.exchange.cli.memory;
