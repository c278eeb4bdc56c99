/** Measures the heap of a gateway's read model: {@code bench NAME=view}. */
package io.unidatum.exchange.benchmarks.view;
