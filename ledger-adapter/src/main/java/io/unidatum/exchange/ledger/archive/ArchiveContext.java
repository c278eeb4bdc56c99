package io.unidatum.exchange.ledger.archive;

import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;

/** The location and the schedule of the history archive. It must not be modified once in use. */
public final class ArchiveContext {
    /** There is no default, because the data folder of a ledger adapter need not survive its container. */
    @Setting(
            name = "HISTORY_ARCHIVE_DIR",
            text = "Existing folder on durable storage for archived orders, trades and ledger entries. All ledger "
                    + "adapters must see the same files. Back it up: it holds the only copy")
    public Path folder;

    @Setting(
            name = "HISTORY_ARCHIVE_AFTER_DAYS",
            min = 0,
            max = 36_500,
            text = "Days after the end of a partition at which the ledger adapter moves it to HISTORY_ARCHIVE_DIR; "
                    + "0 = never")
    public int afterDays;
}
