/** Actions on assets and markets: their creation, terms, listing and status. */
package io.unidatum.exchange.cli.operator.admin.markets;
