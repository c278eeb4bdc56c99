/** The step that upgrades the data of an earlier release. Start with {@code DataUpgrade}. */
package io.unidatum.exchange.cli.operator.upgrade;
