package io.unidatum.exchange.vault;

import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.client.journal.StateImage;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.event.AssetCreatedDecoder;
import io.unidatum.exchange.sbe.event.BalanceChangedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalEndedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalRequestedDecoder;
import io.unidatum.exchange.sbe.snapshot.AssetStateDecoder;
import io.unidatum.exchange.sbe.snapshot.BalanceStateDecoder;
import io.unidatum.exchange.sbe.snapshot.OpenWithdrawalStateDecoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderDecoder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.SystemEpochClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks open withdrawals and asset totals directly from the cluster, by loading the latest state image and following
 * the journal from there. The accessors are thread safe.
 */
final class OpenWithdrawals implements Agent, JournalHandler {
    private static final Logger LOGGER = LoggerFactory.getLogger(OpenWithdrawals.class);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final JournalAccess journal;
    private final Map<Long, OpenWithdrawal> open = new ConcurrentHashMap<>();
    private final Map<Integer, String> assets = new ConcurrentHashMap<>();
    private final AssetCreatedDecoder assetCreated = new AssetCreatedDecoder();
    private final WithdrawalRequestedDecoder requested = new WithdrawalRequestedDecoder();
    private final WithdrawalEndedDecoder ended = new WithdrawalEndedDecoder();
    private final AssetStateDecoder assetState = new AssetStateDecoder();
    private final OpenWithdrawalStateDecoder openState = new OpenWithdrawalStateDecoder();
    private final BalanceChangedDecoder changed = new BalanceChangedDecoder();
    private final BalanceStateDecoder balanceState = new BalanceStateDecoder();
    private final AssetTotals totals = new AssetTotals(SystemEpochClock.INSTANCE);
    private JournalReader reader;
    private long nextNs = System.nanoTime();
    private volatile long sequence = -1;
    private volatile boolean connected;
    private volatile String stopReason = "";

    OpenWithdrawals(final List<MemberEndpoints> members, final String aeronDirectoryName, final String ownHost) {
        this.journal = new JournalAccess(members, aeronDirectoryName, ownHost);
    }

    /** Returns a live view of the open withdrawals, by id. */
    Map<Long, OpenWithdrawal> all() {
        return Collections.unmodifiableMap(open);
    }

    AssetTotals totals() {
        return totals;
    }

    /** Returns the sequence of the last event read; -1 before the state image is loaded. */
    long sequence() {
        return sequence;
    }

    /**
     * Returns the reason why reading has stopped until a restart; empty unless the cluster lost events already read.
     */
    String stopReason() {
        return stopReason;
    }

    /** Whether the journal is being followed. */
    boolean isConnected() {
        return connected;
    }

    /** Whether the journal is being followed, and has been read up to an event. */
    boolean knows(final long wanted) {
        return connected && sequence >= wanted;
    }

    @Override
    public int doWork() {
        if (reader == null) {
            return !stopReason.isEmpty() || System.nanoTime() - nextNs < 0 ? 0 : load();
        }
        final int work = reader.doWork();
        final JournalReaderStatus status = reader.status();
        connected = status.connected();
        if (status.fault() != null) {
            LOGGER.warn("event=journal_fault message=\"{}\"", status.fault());
            connected = false;
            if (status.fault().isHistoryLost()) {
                // Reloading would reopen withdrawals that have ended, and restore balances that were paid out.
                stopReason = "the vault signs nothing until it is restarted: "
                        + status.fault().message();
            }
            reader.close();
            reader = null;
            nextNs = System.nanoTime() + RETRY_NS;
        }
        return work;
    }

    @Override
    public String roleName() {
        return "vault-journal";
    }

    @Override
    public void onClose() {
        if (reader != null) {
            reader.close();
        }
    }

    @Override
    public void onEvent(
            final long eventSequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        switch (templateId) {
            case AssetCreatedDecoder.TEMPLATE_ID -> {
                assetCreated.wrap(buffer, offset, blockLength, version);
                assets.put(assetCreated.assetId(), assetCreated.name());
            }
            case WithdrawalRequestedDecoder.TEMPLATE_ID -> {
                requested.wrap(buffer, offset, blockLength, version);
                put(
                        new Payment.Withdrawal(requested.withdrawalId(), requested.account(), requested.amount(), time),
                        requested.assetId(),
                        requested.address());
            }
            case WithdrawalEndedDecoder.TEMPLATE_ID -> {
                open.remove(ended.wrap(buffer, offset, blockLength, version).withdrawalId());
                if (ended.state() == WithdrawalState.COMPLETED) {
                    totals.change(
                            eventSequence, time, assets.get(ended.assetId()), -ended.amount() - ended.networkFee());
                }
            }
            case BalanceChangedDecoder.TEMPLATE_ID -> {
                changed.wrap(buffer, offset, blockLength, version);
                totals.change(eventSequence, time, assets.get(changed.assetId()), changed.amount());
            }
            default -> {
                // Other events do not affect withdrawals or asset totals.
            }
        }
    }

    @Override
    public void onFrameEnd(
            final long lastSequence, final long position, final long chainHash, final boolean lastOfCommand) {
        sequence = lastSequence;
    }

    private int load() {
        nextNs = System.nanoTime() + RETRY_NS;
        try {
            open.clear();
            totals.clear();
            final JournalPoint start = StateImage.load(journal.imageContext(), this::onSnapshotMessage)
                    .orElse(JournalPoint.START);
            totals.begin(start.sequence());
            sequence = start.sequence();
            reader = new JournalReader(journal.readerContext(start, this));
        } catch (final IllegalStateException ex) {
            LOGGER.debug("event=state_image_not_reached reason=\"{}\"", ex.getMessage());
        }
        return 1;
    }

    private void onSnapshotMessage(
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        if (templateId == SnapshotHeaderDecoder.TEMPLATE_ID) {
            open.clear();
            totals.clear();
        } else if (templateId == BalanceStateDecoder.TEMPLATE_ID) {
            balanceState.wrap(buffer, offset, blockLength, version);
            totals.add(assets.get(balanceState.assetId()), balanceState.available() + balanceState.held());
        } else if (templateId == AssetStateDecoder.TEMPLATE_ID) {
            assetState.wrap(buffer, offset, blockLength, version);
            assets.put(assetState.assetId(), assetState.name());
        } else if (templateId == OpenWithdrawalStateDecoder.TEMPLATE_ID) {
            openState.wrap(buffer, offset, blockLength, version);
            put(
                    new Payment.Withdrawal(
                            openState.withdrawalId(), openState.account(), openState.amount(), openState.time()),
                    openState.assetId(),
                    openState.address());
        }
    }

    private void put(final Payment.Withdrawal withdrawal, final int assetId, final String address) {
        open.put(withdrawal.id(), new OpenWithdrawal(withdrawal, assets.get(assetId), address));
    }
}
