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
 * Delays the start of a node's consensus module until the node's data is complete and verified; see
 * {@link FolderCheck}, {@link MemberJoining} and {@link JournalRepair}. Any waiting happens on a separate thread, so
 * that the node can serve status requests meanwhile.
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
     * Creates the admission procedure for a node.
     *
     * @param ballotNs the time after which any ballot that this node voted in before it started has closed.
     * @param usableSpace returns the free bytes on a folder's disk.
     * @param onState receives progress messages for the operator, and an empty string on completion.
     * @param onDamage receives the damaged file that prevents the node from voting, and null once there is none.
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
     * Starts the archive, and then starts the member as soon as its data is complete.
     *
     * @throws IOException if the remains of a crash or an unfinished copy cannot be deleted.
     * @throws JoinException if the only member of a cluster needs a file that is damaged.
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
            run(() -> replaceDamaged(damaged.get(), needed.isPresent(), startArchive), start, onFailure);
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
     * Whether this node's recording log, which lists its terms, may be served to other members. They would copy a
     * damaged one, or conclude from an empty one that the cluster is new. Thread safe.
     */
    public boolean isHistoryReliable() {
        return positions == null
                ? isChecked
                : Unchecked.get(() -> RecordingLogCheck.isStillIntact(self.clusterDir(), positions.executed() > 0));
    }

    private void replaceDamaged(final Path damaged, final boolean isNeeded, final Runnable startArchive) {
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

    /** Cancels any waiting or copying and blocks until the admission thread has exited. */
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
