/**
 * {@code exchange journal}: reads a member's event journal from its archive, for operators and external auditors.
 *
 * <p>Start with {@link io.unidatum.exchange.cli.operator.journal.JournalCommand}.
 */
package io.unidatum.exchange.cli.operator.journal;
