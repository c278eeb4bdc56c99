/**
 * The command {@code exchange admin}, which lists the actions of the packages below. {@code AdminRunner} runs the same
 * actions for the operators' page.
 */
package io.unidatum.exchange.cli.operator.admin;
