/**
 * Named benchmarks and drills. They are discovered as services, so the launcher does not depend on them.
 *
 * <p>Start with {@link io.unidatum.exchange.runtime.task.Task}.
 */
package io.unidatum.exchange.runtime.task;
