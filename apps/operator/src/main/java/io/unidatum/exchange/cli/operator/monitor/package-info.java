/** Collects and summarises the health and metrics of all processes of a running exchange. */
package io.unidatum.exchange.cli.operator.monitor;
