package io.unidatum.exchange.system.advisories;

import org.apache.maven.artifact.versioning.ComparableVersion;

/**
 * A range of a library's versions that has a known vulnerability. A library of which none is known has an entry, too,
 * with "-" for all the rest: it was looked for.
 *
 * @param library group and artifact, with a colon between them.
 * @param id of the advisory.
 * @param cve number of the vulnerability; "-" if it has none.
 * @param introduced the first version that is affected; 0 for all from the beginning.
 * @param fixed the first version that is not affected; with ">" in front of it the last one that is; "-" if all are.
 */
record Advisory(String library, String id, String cve, String introduced, String fixed) {
    static final String NONE = "-";

    static final String AFTER = ">";

    static Advisory parse(final String line) {
        final String[] columns = line.split("\t", -1);
        if (columns.length != 5) {
            throw new IllegalArgumentException("not five columns: " + line);
        }
        return new Advisory(columns[0], columns[1], columns[2], columns[3], columns[4]);
    }

    static Advisory none(final String library) {
        return new Advisory(library, NONE, NONE, NONE, NONE);
    }

    /** What people call it: its CVE number, or the advisory's if it has none. */
    String vulnerability() {
        return cve.equals(NONE) ? id : cve;
    }

    boolean concerns(final String version) {
        if (id.equals(NONE)) {
            return false;
        }
        final ComparableVersion ours = new ComparableVersion(version);
        return ours.compareTo(new ComparableVersion(introduced)) >= 0 && isBeforeFix(ours);
    }

    private boolean isBeforeFix(final ComparableVersion version) {
        if (fixed.equals(NONE)) {
            return true;
        }
        return fixed.startsWith(AFTER)
                ? version.compareTo(new ComparableVersion(fixed.substring(AFTER.length()))) <= 0
                : version.compareTo(new ComparableVersion(fixed)) < 0;
    }

    @Override
    public String toString() {
        return String.join("\t", library, id, cve, introduced, fixed);
    }
}
