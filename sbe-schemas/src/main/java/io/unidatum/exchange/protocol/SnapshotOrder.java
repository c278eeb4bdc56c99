package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.snapshot.BackEndAccountStateDecoder;
import io.unidatum.exchange.sbe.snapshot.CapacityStateDecoder;
import io.unidatum.exchange.sbe.snapshot.ChargedOrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.ConsumerStateDecoder;
import io.unidatum.exchange.sbe.snapshot.FirmTimerStateDecoder;
import io.unidatum.exchange.sbe.snapshot.FirmVolumeStateDecoder;
import io.unidatum.exchange.sbe.snapshot.JournalCheckpointStateDecoder;
import io.unidatum.exchange.sbe.snapshot.JournalSpaceStateDecoder;
import io.unidatum.exchange.sbe.snapshot.ListedOrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.MakerFillStateDecoder;
import io.unidatum.exchange.sbe.snapshot.MakerProtectionStateDecoder;
import io.unidatum.exchange.sbe.snapshot.MarketFeesStateDecoder;
import io.unidatum.exchange.sbe.snapshot.OpenWithdrawalStateDecoder;
import io.unidatum.exchange.sbe.snapshot.PurgeStateDecoder;
import io.unidatum.exchange.sbe.snapshot.RetentionStateDecoder;
import io.unidatum.exchange.sbe.snapshot.SenderOutcomeStateDecoder;
import io.unidatum.exchange.sbe.snapshot.SenderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotEndDecoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderDecoder;
import io.unidatum.exchange.sbe.snapshot.SpendingLimitStateDecoder;
import io.unidatum.exchange.sbe.snapshot.VolumeDayStateDecoder;
import io.unidatum.exchange.sbe.snapshot.VolumeTierStateDecoder;
import io.unidatum.exchange.sbe.snapshot.WithdrawalCounterStateDecoder;
import io.unidatum.exchange.sbe.snapshot.WithdrawalDayStateDecoder;
import io.unidatum.exchange.sbe.snapshot.WithdrawalRulesStateDecoder;

/** Defines the order of messages in a snapshot. SnapshotEnd comes last, although newer messages have higher ids. */
public final class SnapshotOrder {
    /** Messages with lower template ids are ordered by id. */
    private static final int FIRST_PLACED = WithdrawalRulesStateDecoder.TEMPLATE_ID;

    private static final int[] PLACED = {
        WithdrawalRulesStateDecoder.TEMPLATE_ID,
        WithdrawalCounterStateDecoder.TEMPLATE_ID,
        OpenWithdrawalStateDecoder.TEMPLATE_ID,
        WithdrawalDayStateDecoder.TEMPLATE_ID,
        RetentionStateDecoder.TEMPLATE_ID,
        ConsumerStateDecoder.TEMPLATE_ID,
        JournalCheckpointStateDecoder.TEMPLATE_ID,
        JournalSpaceStateDecoder.TEMPLATE_ID,
        SpendingLimitStateDecoder.TEMPLATE_ID,
        ChargedOrderStateDecoder.TEMPLATE_ID,
        ListedOrderStateDecoder.TEMPLATE_ID,
        VolumeTierStateDecoder.TEMPLATE_ID,
        MarketFeesStateDecoder.TEMPLATE_ID,
        FirmVolumeStateDecoder.TEMPLATE_ID,
        VolumeDayStateDecoder.TEMPLATE_ID,
        MakerProtectionStateDecoder.TEMPLATE_ID,
        MakerFillStateDecoder.TEMPLATE_ID,
        FirmTimerStateDecoder.TEMPLATE_ID,
        SenderStateDecoder.TEMPLATE_ID,
        SenderOutcomeStateDecoder.TEMPLATE_ID,
        PurgeStateDecoder.TEMPLATE_ID,
        BackEndAccountStateDecoder.TEMPLATE_ID,
    };

    private SnapshotOrder() {}

    /** Returns the ascending sort key of a known or unknown template. SnapshotEnd has the highest key. */
    public static int place(final int templateId) {
        if (templateId == SnapshotEndDecoder.TEMPLATE_ID) {
            return Integer.MAX_VALUE;
        }
        if (templateId == SnapshotHeaderDecoder.TEMPLATE_ID) {
            return 0;
        }
        if (templateId == CapacityStateDecoder.TEMPLATE_ID) {
            return 1;
        }
        for (int i = 0; i < PLACED.length; i++) {
            if (templateId == PLACED[i]) {
                return FIRST_PLACED + i;
            }
        }
        return templateId < FIRST_PLACED ? templateId : FIRST_PLACED + PLACED.length;
    }
}
