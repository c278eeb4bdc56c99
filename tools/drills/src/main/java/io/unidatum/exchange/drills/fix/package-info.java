/** The FIX client of the drills, the probe and the benchmarks. Start with {@code FixClient}. */
package io.unidatum.exchange.drills.fix;
