/**
 * The command that is being executed. {@link io.unidatum.exchange.engine.command.Command} decodes its headers without
 * allocating, and a {@link io.unidatum.exchange.engine.command.SenderCheck} verifies its signature.
 */
package io.unidatum.exchange.engine.command;
