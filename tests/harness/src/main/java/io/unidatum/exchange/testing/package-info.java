/**
 * JUnit extensions that the tests of every module use. {@link io.unidatum.exchange.testing.Slow} assigns a test to the
 * second tier, and {@link io.unidatum.exchange.testing.Needs} declares the optional tools that it runs.
 */
package io.unidatum.exchange.testing;
