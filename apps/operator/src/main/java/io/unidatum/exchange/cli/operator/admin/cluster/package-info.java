/**
 * Actions on the cluster itself: roles, snapshots, capacity and retention. {@code Bootstrap} sets up a new exchange.
 */
package io.unidatum.exchange.cli.operator.admin.cluster;
