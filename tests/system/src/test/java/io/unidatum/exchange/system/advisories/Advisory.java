package io.unidatum.exchange.system.advisories;

import org.apache.maven.artifact.versioning.ComparableVersion;

/**
 * A range of a library's versions with a known vulnerability. A library without any has an entry whose other fields are
 * "-", to show that it was checked.
 *
 * @param library the group and artifact, separated by a colon.
 * @param id the advisory's id.
 * @param cve the CVE number, or "-".
 * @param introduced the first affected version; 0 if there is no lower bound.
 * @param fixed the first unaffected version, or ">" and the last affected one, or "-" if there is no fix.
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

    /** Returns the CVE number, or the advisory's id if there is none. */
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
