package io.unidatum.exchange.cli.execution;

import io.unidatum.exchange.cli.base.UserError;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/**
 * Prints a one-line error when a command fails. Anything but a {@link UserError} is also logged with its stack trace.
 */
final class ExecutionErrors implements IExecutionExceptionHandler {
    @Override
    public int handleExecutionException(final Exception ex, final CommandLine commandLine, final ParseResult result) {
        if (!(ex instanceof UserError)) {
            LoggerFactory.getLogger(ExecutionErrors.class).error("command failed", ex);
        }
        final String message = ex.getMessage() == null ? ex.getClass().getSimpleName() : ex.getMessage();
        commandLine.getErr().println("exchange: " + message);
        return CommandLine.ExitCode.SOFTWARE;
    }
}
