/**
 * Tests every feature through the public APIs, with one package per feature. The cluster, the gateways and the other
 * services run inside the test's JVM, so a test can change their settings, advance their clocks and stop them.
 *
 * <p>Start with {@link io.unidatum.exchange.apitests.fixtures.Sandbox}. Whatever two packages need is in
 * {@code fixtures}; the other packages do not use each other. The tests in {@code tests/system} run the distribution as
 * separate processes instead.
 *
 * <p>Classes that have an exchange of their own and mostly wait for its timeouts run concurrently with the rest. A
 * class that changes or observes the whole JVM, such as its log, must therefore be {@code Isolated}. Classes with a
 * sandbox always take turns.
 */
package io.unidatum.exchange.apitests;
