/**
 * The commands that operators run. {@code admin} changes or inspects the cluster, which it reads through {@code state}.
 * {@code deploy} and {@code preflight} prepare hosts. {@code backup}, {@code history} and {@code journal} work with
 * stored data, and {@code settlement} with the chains. {@code monitor} and {@code shell} inspect a running exchange.
 *
 * <p>The web console builds on these packages. They must not depend on the console, and {@code cli.process} must depend
 * on neither the console nor these packages.
 */
package io.unidatum.exchange.cli.operator;
