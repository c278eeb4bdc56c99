package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.ledger.archive.ArchiveContext;
import java.util.List;

/** Settings of the history archive. Read-only after parsing. */
public final class ArchiveSettings extends SettingGroup {
    public final ArchiveContext archive = new ArchiveContext();

    @Override
    protected List<Object> owners() {
        return List.of(archive);
    }

    /** Throws if automatic archiving is enabled but no archive folder is configured. */
    public void check() {
        if (archive.afterDays > 0 && archive.folder == null) {
            throw new UserError("HISTORY_ARCHIVE_AFTER_DAYS needs HISTORY_ARCHIVE_DIR: name a folder for the files");
        }
    }

    /** Returns the settings with the folder's path resolved. */
    public ArchiveContext resolved(final DataSettings data) {
        archive.folder = archive.folder == null ? null : data.resolve(archive.folder);
        return archive;
    }
}
