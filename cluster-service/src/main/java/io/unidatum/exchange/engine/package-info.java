/**
 * The exchange's deterministic state machine, which turns commands into responses and journal frames. Start with
 * {@link io.unidatum.exchange.engine.ExchangeStateMachine}. The packages below it are listed from the top down, and
 * each may use only those that follow it:
 *
 * <ul>
 *   <li>{@code dispatch} checks what all commands share, recognises retries and finds a command's handler.
 *   <li>{@code handler} executes commands, in a subpackage each for orders, accounts and administration.
 *   <li>{@code snapshot} writes and restores the state.
 *   <li>{@code matching} executes, triggers, settles and cancels orders.
 *   <li>{@code rules} validates orders.
 *   <li>{@code events} encodes what has happened.
 *   <li>{@code state} holds accounts, instruments, orders, deadlines and the outcomes of recent commands.
 *   <li>{@code journal} packs events into frames, and decides how long they are kept.
 *   <li>{@code command} decodes a command's headers and its most frequent fields.
 *   <li>{@code base} has arithmetic, text fields, hash tables and tables of records.
 * </ul>
 *
 * <p>Their classes are public only for each other and for tests. Other production code may use this package, and the
 * types that a host needs to call it: {@code SenderCheck}, {@code JournalRetention}, {@code KeyedSnapshotSink},
 * {@code SnapshotKey}, and the supertypes of the classes here. {@code DependencyDirectionTest} checks that.
 *
 * <p>The engine may use the JDK, Agrona, the generated codecs, {@code protocol} and {@code book}. It must not use
 * Aeron, clocks, files or logging.
 */
package io.unidatum.exchange.engine;
