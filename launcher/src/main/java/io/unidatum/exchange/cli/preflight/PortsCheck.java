package io.unidatum.exchange.cli.preflight;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.cli.running.PortCheck;

/** Whether a process's ports are free, or its own already. */
record PortsCheck(Findings findings) {
    /** Checks the ports of one process, which answers {@code /health} at the status host:port once it runs. */
    void run(final Part part, final String status, final PortCheck ports) {
        final String what = part.command() + "'s ports";
        if (Health.of(status).code() != 0) {
            findings.ok(what, "already running");
            return;
        }
        try {
            ports.run();
            findings.ok(what, "free");
        } catch (final UserError ex) {
            findings.wrong(what, ex.getMessage());
        }
    }
}
