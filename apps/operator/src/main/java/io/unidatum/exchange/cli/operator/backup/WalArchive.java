package io.unidatum.exchange.cli.operator.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The WAL that follows a base backup in pgBackRest's repository. PostgreSQL's own statistics cannot tell whether it is
 * complete, because pgBackRest reports success for the segments that it drops to protect the primary's disk.
 *
 * <p>A segment's name has eight hex digits each for the timeline, the LSN's high half, and the segment within that.
 */
record WalArchive(PgBackRest repository, BaseBackup base) {
    static final int NAME_LENGTH = 24;

    private static final int TIMELINE_LENGTH = 8;
    private static final int FOLDER_LENGTH = 16;
    private static final int HEX = 16;
    private static final Pattern FOLDER = Pattern.compile("[0-9A-F]{16}");
    private static final Pattern SEGMENT = Pattern.compile("[0-9A-F]{24}-[0-9a-f]{40}(\\.[a-z0-9]+)?");

    static long timeline(final String name) {
        return Long.parseLong(name, 0, TIMELINE_LENGTH, HEX);
    }

    static String folderOf(final String segment) {
        return segment.substring(0, FOLDER_LENGTH);
    }

    boolean contains(final String segment) throws IOException, InterruptedException {
        return segmentsIn(folderOf(segment)).contains(segment);
    }

    /** Whether every segment from the start of the base backup to the restore point is there. */
    boolean reaches(final RestorePoint point) throws IOException, InterruptedException {
        final long length = point.walSegmentBytes();
        final Set<Long> positions = segmentsUpTo(folderOf(point.lastWal())).stream()
                .map(segment -> position(segment, length))
                .collect(Collectors.toSet());
        final long first = position(base.firstWal(), length);
        final long last = position(point.lastWal(), length);
        return first <= last
                && LongStream.iterate(first, at -> at <= last, at -> at + length)
                        .allMatch(positions::contains);
    }

    /** Returns the position at which the last archived segment of each timeline begins. */
    Map<Long, Long> lastSegments(final long length) throws IOException, InterruptedException {
        return segmentsUpTo("F".repeat(FOLDER_LENGTH)).stream()
                .collect(Collectors.toMap(WalArchive::timeline, segment -> position(segment, length), Math::max));
    }

    private List<String> segmentsUpTo(final String lastFolder) throws IOException, InterruptedException {
        final List<String> segments = new ArrayList<>();
        for (final String folder : repository.listArchive(base.archiveId())) {
            if (FOLDER.matcher(folder).matches()
                    && folder.compareTo(folderOf(base.firstWal())) >= 0
                    && folder.compareTo(lastFolder) <= 0) {
                segments.addAll(segmentsIn(folder));
            }
        }
        return segments;
    }

    private List<String> segmentsIn(final String folder) throws IOException, InterruptedException {
        return repository.listArchive(base.archiveId() + "/" + folder).stream()
                .filter(SEGMENT.asMatchPredicate())
                .map(file -> file.substring(0, NAME_LENGTH))
                .toList();
    }

    private static long position(final String segment, final long length) {
        final long high = Long.parseLong(segment, TIMELINE_LENGTH, FOLDER_LENGTH, HEX);
        return (high << Integer.SIZE) + Long.parseLong(segment, FOLDER_LENGTH, NAME_LENGTH, HEX) * length;
    }
}
