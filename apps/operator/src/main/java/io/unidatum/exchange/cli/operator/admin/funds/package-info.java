/** Actions that credit, adjust, collect or reconcile funds, including the import of bank statements. */
package io.unidatum.exchange.cli.operator.admin.funds;
