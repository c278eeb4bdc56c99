package io.unidatum.exchange.cli.operator.preflight;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.cli.running.RequiredPorts;
import io.unidatum.exchange.cli.settings.BindSettings;

/** Checks that a process's ports are free, unless the process is already running. */
record PortsCheck(Findings findings) {
    /** Checks a process whose only port also serves {@code /health}. */
    void run(final HostProcess part, final String host, final int port, final String setting) {
        run(part, BindSettings.connectHost(host) + ":" + port, new RequiredPorts().tcp(host, port, setting));
    }

    /** Checks the ports of one process. {@code status} is the host:port at which it serves {@code /health}. */
    void run(final HostProcess part, final String status, final RequiredPorts ports) {
        final String what = part.command() + "'s ports";
        if (Health.ofPatiently(status).isFrom(part.command())) {
            findings.ok(what, "already running");
            return;
        }
        try {
            ports.run();
            findings.ok(what, "free");
        } catch (final UserError ex) {
            findings.fail(what, ex.getMessage());
        }
    }
}
