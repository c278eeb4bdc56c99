package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.journal.FolderJournal;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.sbe.event.AccountChangedDecoder;
import io.unidatum.exchange.sbe.event.AccountLimitsChangedDecoder;
import io.unidatum.exchange.sbe.event.ApiKeyChangedDecoder;
import io.unidatum.exchange.sbe.event.PrincipalChangedDecoder;
import io.unidatum.exchange.sbe.event.SpendingLimitChangedDecoder;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.agrona.DirectBuffer;

/**
 * Finds out whether the nodes that a restore replaces have changes of permissions that PostgreSQL lacks. The script
 * {@code deploy/restore/losses.sh} decides the same for nodes on other machines.
 */
final class OldJournals implements JournalHandler {
    private static final Set<Integer> CHANGES_OF_PERMISSIONS = Set.of(
            ApiKeyChangedDecoder.TEMPLATE_ID,
            SpendingLimitChangedDecoder.TEMPLATE_ID,
            AccountChangedDecoder.TEMPLATE_ID,
            AccountLimitsChangedDecoder.TEMPLATE_ID,
            PrincipalChangedDecoder.TEMPLATE_ID);

    private boolean hasChange;

    private OldJournals() {}

    /**
     * Whether a recovery will be unable to read some lost changes of permissions.
     *
     * @param ledgerSequence the end of the old ledger; 0 if it is empty or cannot be read.
     */
    static boolean hideChanges(final List<Path> nodes, final long ledgerSequence, final long backupSequence) {
        if (ledgerSequence == 0) {
            return true;
        }
        final OldJournals events = new OldJournals();
        int unreadable = 0;
        for (final Path node : nodes) {
            try {
                new FolderJournal(node, Math.max(ledgerSequence, backupSequence), events).read();
            } catch (final UserError ex) {
                unreadable++;
            }
        }
        // A ledger that has not even reached the backup shows nothing of the time since.
        return events.hasChange || 2 * unreadable >= nodes.size() && ledgerSequence < backupSequence;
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
        hasChange |= CHANGES_OF_PERMISSIONS.contains(templateId);
    }
}
