/**
 * The life cycle of a command that runs until it is stopped, such as a node, the scheduled backups or the operators'
 * page. Start with {@link io.unidatum.exchange.cli.serving.Serving}.
 */
package io.unidatum.exchange.cli.serving;
