/**
 * Compares this build with an earlier one. Start with {@link io.unidatum.exchange.benchmarks.runner.BuildRunner}.
 *
 * <p>A benchmark that calls the exchange's classes runs in each build from that build's own jars, so the product may
 * change freely. What must stay the same between builds is how the runner talks to them:
 *
 * <ul>
 *   <li>It starts {@code GeneratorProgram} and the {@code Measured...Program}s by their class names, and passes
 *       settings in the environment.
 *   <li>The generator leaves a {@link io.unidatum.exchange.benchmarks.runner.JournalFile} of each flow.
 *   <li>A measured program ends each turn with the {@link io.unidatum.exchange.benchmarks.runner.Baton}, and reports
 *       {@code FIGURE} lines.
 * </ul>
 */
package io.unidatum.exchange.benchmarks.runner;
