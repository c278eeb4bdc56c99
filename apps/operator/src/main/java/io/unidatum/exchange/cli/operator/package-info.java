/**
 * The commands that operators run. {@code admin} changes or inspects the cluster, which it reads through {@code state}.
 * {@code deploy} and {@code preflight} prepare hosts. {@code backup}, {@code history} and {@code journal} work with
 * stored data, {@code settlement} with the chains, and {@code recovery} with the changes that a restore has lost.
 * {@code upgrade} upgrades the data of an earlier release.
 * {@code status}, {@code monitor} and {@code shell} inspect a running exchange, and {@code drill} tests its failover.
 *
 * <p>The operators' page, in {@code apps/operators-page}, builds on these packages. They must not depend on it, and the
 * launcher's {@code cli.process} must depend on neither.
 */
package io.unidatum.exchange.cli.operator;
