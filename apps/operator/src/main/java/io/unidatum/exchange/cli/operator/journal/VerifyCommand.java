package io.unidatum.exchange.cli.operator.journal;

import io.unidatum.exchange.cli.base.BaseCommand;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.sbe.event.StateHashRecordedDecoder;
import java.io.PrintWriter;
import java.util.HexFormat;
import org.agrona.DirectBuffer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange journal verify}: verifies a member's journal and prints its final sequence, position and hash. */
@Command(
        name = "verify",
        description = {
            "Checks that no event is missing and every hash matches, and prints where the journal ends and each state "
                    + "hash in it.",
            "Two nodes have the same journal up to a sequence if --until prints the same hash for both."
        })
final class VerifyCommand extends BaseCommand implements UsesRunningSettings {
    @Mixin
    private MemberJournal journal;

    @Override
    public Integer call() {
        final PrintWriter out = out();
        final MemberJournal.Range range = journal.read(new StateHashes(out));
        journal.requireUntil(range);
        out.printf(
                "member %d sequence %d to %d position %d chainHash %s%n",
                range.memberId(),
                range.firstSequence(),
                range.end().sequence(),
                range.end().position(),
                hex(range.end().chainHash()));
        if (range.firstSequence() == 0) {
            out.println("No event lies in this range, so nothing was verified.");
        }
        out.flush();
        return 0;
    }

    static String hex(final long hash) {
        return HexFormat.of().toHexDigits(hash);
    }

    private static final class StateHashes implements JournalHandler {
        private final StateHashRecordedDecoder decoder = new StateHashRecordedDecoder();
        private final PrintWriter out;

        private StateHashes(final PrintWriter out) {
            this.out = out;
        }

        @Override
        public void onEvent(
                final long sequence,
                final long time,
                final int templateId,
                final DirectBuffer buffer,
                final int offset,
                final int blockLength,
                final int version) {
            if (templateId == StateHashRecordedDecoder.TEMPLATE_ID) {
                decoder.wrap(buffer, offset, blockLength, version);
                out.printf("stateHash %s sequence %d%n", hex(decoder.stateHash()), sequence);
            }
        }
    }
}
