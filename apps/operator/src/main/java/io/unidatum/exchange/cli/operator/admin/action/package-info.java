/**
 * What all operators' actions share. An {@code AdminAction} has a {@code Declaration} of its role, words and fate after
 * a restore, and sends its commands through an {@code OperatorClient}.
 */
package io.unidatum.exchange.cli.operator.admin.action;
