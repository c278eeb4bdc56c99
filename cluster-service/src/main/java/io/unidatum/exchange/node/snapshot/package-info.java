/**
 * Writes snapshots while commands continue to execute. The service's thread copies the state in slices, and a second
 * thread sorts the messages and records them in the archive.
 *
 * <p>May use {@code engine}. Start with {@link io.unidatum.exchange.node.snapshot.BackgroundSnapshot}.
 */
package io.unidatum.exchange.node.snapshot;
