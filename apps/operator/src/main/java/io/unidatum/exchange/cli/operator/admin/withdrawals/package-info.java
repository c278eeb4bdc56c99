/** Actions that list, check and end withdrawals. {@code Payability} says whether one may be paid. */
package io.unidatum.exchange.cli.operator.admin.withdrawals;
