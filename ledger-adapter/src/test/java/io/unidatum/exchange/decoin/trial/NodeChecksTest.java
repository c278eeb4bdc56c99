package io.unidatum.exchange.decoin.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.devnet.DecoinDevnet;
import io.unidatum.exchange.devnet.DecoinDevnetContext;
import io.unidatum.exchange.runtime.Finding;
import io.unidatum.exchange.runtime.Finding.Verdict;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that the development node passes the same compatibility checks as a real one. */
class NodeChecksTest {
    private final List<Finding> findings = new ArrayList<>();
    private DecoinDevnet node;
    private DecoinNodeClient client;

    @BeforeEach
    void launch() throws IOException {
        final DecoinDevnetContext ctx = new DecoinDevnetContext();
        ctx.port = 0;
        ctx.blockIntervalMs = 20;
        ctx.overCapStallMs = 100;
        node = DecoinDevnet.launch(ctx);
        client = new DecoinNodeClient(URI.create(node.url()), Duration.ofSeconds(10));
    }

    @AfterEach
    void close() {
        client.close();
        node.close();
    }

    @Test
    void shouldPassAllTrialsAndBeJammedByTheLast() {
        new NodeChecks(client, findings::add).run();
        assertThat(client.height().join()).as("nothing was sent").isZero();
        new TransferTrial(client, findings::add).run();
        new NodeChecks(client, findings::add).run();
        new JamTrial(client, findings::add, Duration.ofMillis(300)).run();
        assertThat(findings).noneMatch(finding -> finding.verdict() == Verdict.FAILED);
        assertThat(findings)
                .filteredOn(finding -> finding.verdict() == Verdict.BEWARE)
                .extracting(Finding::what)
                .containsExactly("stake", "minting", "stake", "one unit more");
    }

    @Test
    void shouldFailANodeThatIsNotAlone() {
        node.faults().peers(3);
        new NodeChecks(client, findings::add).run();
        assertThat(findings)
                .filteredOn(finding -> finding.verdict() == Verdict.FAILED)
                .singleElement()
                .asString()
                .contains("alone: 4 validators, 3 peers");
    }
}
