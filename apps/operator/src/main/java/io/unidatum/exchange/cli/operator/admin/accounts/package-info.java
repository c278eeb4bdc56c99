/** Actions on customers' accounts: their keys, limits, fees, orders and log-ins. */
package io.unidatum.exchange.cli.operator.admin.accounts;
