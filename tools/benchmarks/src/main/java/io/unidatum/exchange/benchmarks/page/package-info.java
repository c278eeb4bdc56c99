/**
 * Writes the tables of the manual's benchmarks, the README's figures and the plan for sizing from one run:
 * {@code bench NAME=page}. The list of steps and the templates are in {@code tools/benchmarks/page}.
 *
 * <p>Start with {@link io.unidatum.exchange.benchmarks.page.PageProgram}.
 */
package io.unidatum.exchange.benchmarks.page;
