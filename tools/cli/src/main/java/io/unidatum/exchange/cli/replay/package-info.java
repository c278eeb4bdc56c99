/**
 * {@code exchange replay}: sends a recorded order flow in LOBSTER format through the running exchange, and compares the
 * result with the recorded book after every message.
 *
 * <p>{@link io.unidatum.exchange.cli.replay.LobsterMessages} and {@link io.unidatum.exchange.cli.replay.LobsterBook}
 * read the files, {@link io.unidatum.exchange.cli.replay.Translator} turns messages into requests, and
 * {@link io.unidatum.exchange.cli.replay.ReplayedBook} reconstructs the book from the responses.
 */
package io.unidatum.exchange.cli.replay;
