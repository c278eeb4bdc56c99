/**
 * What all drills share: the record of their checks, their outcome and their report. The live drill runs in production,
 * so nothing here may depend on the drills that start an exchange of their own.
 *
 * <p>Start with {@link io.unidatum.exchange.runtime.verdict.Verdict}.
 */
package io.unidatum.exchange.runtime.verdict;
