/**
 * The commands that operators run. {@code admin} changes or inspects the cluster, which it reads through {@code state}.
 * {@code deploy} and {@code preflight} prepare hosts. {@code backup}, {@code history} and {@code journal} work with
 * stored data, and {@code settlement} with the chains. {@code monitor} and {@code shell} inspect a running exchange.
 *
 * <p>The web console builds on these packages. They must not use it, and the commands in {@code cli.process} must use
 * neither.
 */
package io.unidatum.exchange.cli.operator;
