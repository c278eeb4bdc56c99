/**
 * Property-based tests for JUnit. Start with {@link io.unidatum.exchange.testing.property.Property}.
 *
 * <p>Generators build their values from a sequence of integer choices. The runner records these choices, and shrinks a
 * failure by replaying shorter and smaller sequences. No generator needs shrinking code of its own, and every shrunk
 * value is one that its generator could have produced.
 */
package io.unidatum.exchange.testing.property;
