/**
 * Verifies the exchange's responses against the journals, the ledger and the chain. A judge is a class that runs one
 * group of checks and adds the results to a {@link io.unidatum.exchange.runtime.verdict.Verdict}.
 */
package io.unidatum.exchange.drills.judge;
