package io.unidatum.exchange.node.membership;

import io.unidatum.exchange.node.archive.PositionFile;
import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the consensus module of a node back until the node has what it must have: see {@link FolderCheck},
 * {@link MemberJoining} and {@link JournalRepair}. Runs on a thread of its own if there is anything to wait for, so
 * that the node answers meanwhile.
 */
public final class Admission implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Admission.class);

    private final LocalMember self;
    private final MemberJoining joining;
    private final JournalRepair repair;
    private final CopyFolder folder;
    private final FolderCheck check;
    private final Consumer<Path> onDamage;
    private volatile boolean isChecked;
    private volatile PositionFile positions;
    private Thread thread;

    /**
     * Constructs it.
     *
     * @param ballotNs after which no ballot is open any more that this node may have voted in before it started.
     * @param usableSpace measures the free bytes on the disk of a folder.
     * @param onState takes what it is doing, for people; empty once it is done.
     * @param onDamage takes the damaged file that keeps the node from voting; null once none does.
     */
    public Admission(
            final LocalMember self,
            final long ballotNs,
            final ToLongFunction<Path> usableSpace,
            final Consumer<String> onState,
            final Consumer<Path> onDamage) {
        this.self = self;
        this.onDamage = onDamage;
        folder = new CopyFolder(self);
        check = new FolderCheck(self);
        joining = new MemberJoining(self, folder, ballotNs, usableSpace, onState);
        repair = new JournalRepair(self, onState);
    }

    /**
     * Starts the archive, and then the member: at once if it has all it needs, else once it has.
     *
     * @throws IOException if what a crash or an unfinished copy left cannot be deleted.
     * @throws JoinException if the only member of a cluster has a damaged file that it needs.
     */
    public void admit(
            final Runnable startArchive, final Consumer<PositionFile> startMember, final Consumer<Throwable> onFailure)
            throws IOException {
        folder.recover();
        final Optional<Path> needed = check.run();
        final Optional<Path> noted = DamageNote.damagedFile(self);
        final Optional<Path> damaged = needed.or(() -> noted);
        final Runnable start = () -> {
            positions = Unchecked.get(check::seal);
            onDamage.accept(null);
            startMember.accept(positions);
        };
        if (damaged.isPresent() && self.members().size() > 1) {
            onDamage.accept(damaged.get());
            run(() -> mend(damaged.get(), needed.isPresent(), startArchive), start, onFailure);
            return;
        }
        if (needed.isPresent()) {
            throw new JoinException("the file " + needed.get() + " is damaged: restore a backup, or see '"
                    + FolderCheck.ACCEPT_LOSS + "' in 'exchange manual operations'");
        }
        if (folder.hasOldData()) {
            onDamage.accept(folder.oldData());
        } else {
            isChecked = true;
        }
        startArchive.run();
        copying().ifPresentOrElse(copy -> run(copy, start, onFailure), start);
    }

    /**
     * Whether others may rely on this node's table of terms. They would copy a damaged one, or conclude from an empty
     * one that the cluster is new. Any thread.
     */
    public boolean isHistoryReliable() {
        return positions == null
                ? isChecked
                : Unchecked.get(() -> RecordingLogCheck.isStillIntact(self.clusterDir(), positions.executed() > 0));
    }

    private void mend(final Path damaged, final boolean isNeeded, final Runnable startArchive) {
        joining.setDamagedAside(damaged, isNeeded);
        startArchive.run();
        copying().ifPresent(Runnable::run);
    }

    private Optional<Runnable> copying() {
        if (joining.isNeeded()) {
            return Optional.of(joining::join);
        }
        return repair.isNeeded() ? Optional.of(repair::repair) : Optional.empty();
    }

    private void run(final Runnable wait, final Runnable start, final Consumer<Throwable> onFailure) {
        thread = new Thread(
                () -> {
                    try {
                        wait.run();
                        start.run();
                    } catch (final CancellationException ex) {
                        LOGGER.info("the node was closed before it could join");
                    } catch (final RuntimeException | Error ex) {
                        onFailure.accept(ex);
                    }
                },
                "admission");
        thread.setDaemon(true);
        thread.start();
    }

    /** Ends the waiting; returns when nothing of it runs any more. */
    @Override
    public void close() {
        joining.cancel();
        repair.cancel();
        boolean isInterrupted = false;
        while (thread != null && thread.isAlive()) {
            try {
                thread.join();
            } catch (final InterruptedException ex) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
