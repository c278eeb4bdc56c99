/** Infrastructure shared by all commands: user errors and logging. It depends on no specific command or setting. */
package io.unidatum.exchange.cli.base;
