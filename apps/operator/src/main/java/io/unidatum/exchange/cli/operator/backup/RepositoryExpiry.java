package io.unidatum.exchange.cli.operator.backup;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Deletes the base backups and WAL that no remaining backup needs. pgBackRest's own retention keeps all WAL since some
 * base backup, so a single old restore point would keep months of it.
 */
record RepositoryExpiry(PgBackRest repository) {
    private static final Pattern WAL_FILE = Pattern.compile("[0-9A-F]{24}.*");
    private static final String NO_END = "F".repeat(WalArchive.NAME_LENGTH);

    /** The WAL from the start of a base backup up to and including a segment. */
    private record Range(BaseBackup base, String last) {
        boolean contains(final String archiveId, final String segment) {
            return base.archiveId().equals(archiveId)
                    && base.firstWal().compareTo(segment) <= 0
                    && segment.compareTo(last) <= 0;
        }
    }

    /**
     * Deletes everything else.
     *
     * @param recentSince backups after this time keep all later WAL, for recovery to any point in time.
     */
    void keepOnly(final List<StoredBackup> backups, final Instant recentSince)
            throws IOException, InterruptedException {
        final List<BaseBackup> bases = repository.backups();
        if (bases.isEmpty()) {
            return;
        }
        final List<Range> ranges = new ArrayList<>(List.of(new Range(bases.get(bases.size() - 1), NO_END)));
        BaseBackup.newestIntact(bases).ifPresent(base -> ranges.add(new Range(base, NO_END)));
        for (final StoredBackup backup : backups) {
            final Optional<RestorePoint> point = backup.point();
            for (final BaseBackup base : bases) {
                if (point.isPresent() && base.label().equals(point.get().base())) {
                    ranges.add(new Range(
                            base,
                            backup.time().isAfter(recentSince)
                                    ? NO_END
                                    : point.get().lastWal()));
                }
            }
        }
        final Set<BaseBackup> needed = new HashSet<>();
        ranges.forEach(
                range -> needed.addAll(BaseBackup.chain(bases, range.base().label())));
        needed.forEach(base -> ranges.add(new Range(base, base.lastWal())));
        // WAL goes first, because 'expire' has to write a file and would fail on a full disk.
        for (final File archive : subfolders(repository.archiveFolder().toFile())) {
            for (final File folder : subfolders(archive)) {
                deleteWal(archive.getName(), folder.toPath(), ranges);
            }
        }
        for (int i = bases.size() - 1; i >= 0; i--) {
            if (!needed.contains(bases.get(i))) {
                repository.expire(bases.get(i));
            }
        }
    }

    private static void deleteWal(final String archiveId, final Path folder, final List<Range> kept)
            throws IOException {
        final List<String> names;
        try (Stream<Path> files = Files.list(folder)) {
            names = files.map(file -> file.getFileName().toString()).toList();
        }
        final List<String> unneeded = names.stream()
                .filter(WAL_FILE.asMatchPredicate())
                .filter(name -> kept.stream()
                        .noneMatch(range -> range.contains(archiveId, name.substring(0, WalArchive.NAME_LENGTH))))
                .toList();
        for (final String name : unneeded) {
            Files.deleteIfExists(folder.resolve(name));
        }
        if (!names.isEmpty() && unneeded.equals(names)) {
            Files.delete(folder);
        }
    }

    private static File[] subfolders(final File folder) throws IOException {
        final File[] found = folder.listFiles(File::isDirectory);
        if (found == null) {
            throw new IOException(folder + " cannot be read");
        }
        return found;
    }
}
