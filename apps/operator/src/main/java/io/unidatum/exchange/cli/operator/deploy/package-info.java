/**
 * One-time preparation of a deployment: the keys and passwords for each process, and the class cache that the JVMs
 * share.
 */
package io.unidatum.exchange.cli.operator.deploy;
