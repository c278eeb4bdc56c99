package io.unidatum.exchange.cli.operator.settlement;

import io.unidatum.exchange.cli.base.BaseCommand;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.trial.JamTrial;
import io.unidatum.exchange.decoin.trial.NodeChecks;
import io.unidatum.exchange.decoin.trial.TransferTrial;
import io.unidatum.exchange.runtime.Finding;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange test-decoin}: checks that a DeCoin node behaves as the exchange requires. */
@Command(
        name = "test-decoin",
        description = "Tests whether a DeCoin node does what the exchange relies on. Only reads, unless told to send.",
        footer = {
            "",
            "Exit code 0: the exchange can use the node; 1: it cannot; 2: wrong use; 4: the node does not answer.",
            "Lines that say BEWARE are for the node's operator: see 'exchange manual settlement#running-a-decoin-node'."
        })
public final class TestDecoinCommand extends BaseCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration JAMMED_AFTER = Duration.ofSeconds(20);
    private static final int FAILED = 1;
    private static final int UNREACHABLE = 4;

    @Parameters(paramLabel = "URL", description = "The node, such as http://127.0.0.1:11080")
    private URI url;

    @Option(
            names = "--send",
            description = "Also send some transfers: " + TransferTrial.MINTED
                    + " base units of DEC, created for temporary keys. Harmless")
    private boolean send;

    @Option(
            names = "--jam",
            description = "Finally send one base unit more than a block carries. DESTROYS THE CHAIN: the node mines "
                    + "nothing until it is restarted. For test nodes only")
    private boolean jam;

    private boolean hasFailed;

    @Override
    public Integer call() {
        final PrintWriter out = out();
        try (DecoinNodeClient node = new DecoinNodeClient(url, TIMEOUT)) {
            out.println("Asking " + url + ", sending nothing:");
            new NodeChecks(node, this::print).run();
            if (send || jam) {
                out.println("Sending transfers of " + TransferTrial.MINTED + " base units in all:");
                new TransferTrial(node, this::print).run();
            } else {
                out.println("Nothing was sent. --send also tests transfers: it creates " + TransferTrial.MINTED
                        + " base units of DEC from nothing.");
            }
            if (jam) {
                out.println("Sending more than a block carries. Restart the node afterwards:");
                new JamTrial(node, this::print, JAMMED_AFTER).run();
            }
            return hasFailed ? FAILED : 0;
        } catch (final CompletionException ex) {
            spec.commandLine().getErr().println("exchange: " + url + " does not answer: " + ex.getCause());
            return UNREACHABLE;
        }
    }

    private void print(final Finding finding) {
        hasFailed |= finding.verdict() == Finding.Verdict.FAILED;
        report("  " + finding);
    }
}
