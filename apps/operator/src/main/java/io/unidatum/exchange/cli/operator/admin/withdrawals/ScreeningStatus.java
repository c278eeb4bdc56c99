package io.unidatum.exchange.cli.operator.admin.withdrawals;

/**
 * The screening status of a customer, deposit or withdrawal.
 *
 * @param what {@code customer}, {@code deposit} or {@code withdrawal}.
 * @param which the e-mail address or id.
 * @param state {@code new}, {@code waiting}, {@code accepted} or {@code refused}.
 * @param by the author of the decision; empty if there is none yet.
 * @param about the amount and address, or the reason that was given.
 */
public record ScreeningStatus(String what, String which, String state, String by, String about) {}
