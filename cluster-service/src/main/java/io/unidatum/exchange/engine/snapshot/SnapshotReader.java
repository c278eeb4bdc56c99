package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.matching.TradeSettlement;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.protocol.ChainHash;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.SnapshotOrder;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.snapshot.AccountStateDecoder;
import io.unidatum.exchange.sbe.snapshot.ApiKeyStateDecoder;
import io.unidatum.exchange.sbe.snapshot.AssetStateDecoder;
import io.unidatum.exchange.sbe.snapshot.BackEndAccountStateDecoder;
import io.unidatum.exchange.sbe.snapshot.BalanceStateDecoder;
import io.unidatum.exchange.sbe.snapshot.CapacityStateDecoder;
import io.unidatum.exchange.sbe.snapshot.ChargedOrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.ConsumerStateDecoder;
import io.unidatum.exchange.sbe.snapshot.DepositStateDecoder;
import io.unidatum.exchange.sbe.snapshot.FeeTierStateDecoder;
import io.unidatum.exchange.sbe.snapshot.FirmTimerStateDecoder;
import io.unidatum.exchange.sbe.snapshot.FirmVolumeStateDecoder;
import io.unidatum.exchange.sbe.snapshot.InstrumentStateDecoder;
import io.unidatum.exchange.sbe.snapshot.JournalCheckpointStateDecoder;
import io.unidatum.exchange.sbe.snapshot.JournalSpaceStateDecoder;
import io.unidatum.exchange.sbe.snapshot.ListedOrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.MakerFillStateDecoder;
import io.unidatum.exchange.sbe.snapshot.MakerProtectionStateDecoder;
import io.unidatum.exchange.sbe.snapshot.MarketFeesStateDecoder;
import io.unidatum.exchange.sbe.snapshot.OpenConnectionStateDecoder;
import io.unidatum.exchange.sbe.snapshot.OpenWithdrawalStateDecoder;
import io.unidatum.exchange.sbe.snapshot.OrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.PositionStateDecoder;
import io.unidatum.exchange.sbe.snapshot.PrincipalStateDecoder;
import io.unidatum.exchange.sbe.snapshot.PurgeStateDecoder;
import io.unidatum.exchange.sbe.snapshot.RequestStateDecoder;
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
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.sbe.MessageDecoderFlyweight;

/** Restores a snapshot into a fresh state, message by message, and checks it: order, references, count and checksum. */
public final class SnapshotReader {
    /** How one type of message is restored. */
    private record Route<D extends MessageDecoderFlyweight>(D decoder, int minimumBlockLength, Consumer<D> reader) {
        void read(final DirectBuffer buffer, final int block, final MessageHeaderDecoder header) {
            decoder.wrap(buffer, block, header.blockLength(), header.version());
            reader.accept(decoder);
        }
    }

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Int2ObjectHashMap<Route<?>> routes = new Int2ObjectHashMap<>();
    private final ExchangeState state;
    private final JournalFramer framer;
    private final AccountSnapshotReader accounts;

    private int lastPlace;
    private long count;
    private long hash = ChainHash.INITIAL;
    private boolean complete;

    public SnapshotReader(final ExchangeState state, final JournalFramer framer, final TradeSettlement settlement) {
        this.state = state;
        this.framer = framer;
        final RegistrySnapshotReader registries = new RegistrySnapshotReader(state, settlement);
        final OrderSnapshotReader orders = new OrderSnapshotReader(state);
        accounts = new AccountSnapshotReader(state, orders);
        final ProtectionSnapshotReader protections = new ProtectionSnapshotReader(state);
        final WithdrawalSnapshotReader withdrawals = new WithdrawalSnapshotReader(state);
        final RetentionSnapshotReader retention = new RetentionSnapshotReader(state);
        final SpendingSnapshot spending = new SpendingSnapshot(state);
        final ListSnapshot lists = new ListSnapshot(state);
        final FeeSnapshot fees = new FeeSnapshot(state);
        final MakerSnapshot makers = new MakerSnapshot(state);
        final SenderSnapshot senders = new SenderSnapshot(state);

        add(new SnapshotHeaderDecoder(), this::readHeader);
        add(new CapacityStateDecoder(), each -> CapacitySnapshot.read(each, state));
        add(new FeeTierStateDecoder(), registries::readFeeTier);
        add(new AssetStateDecoder(), AssetStateDecoder.displayNameEncodingOffset(), registries::readAsset);
        add(
                new InstrumentStateDecoder(),
                InstrumentStateDecoder.statusUntilEncodingOffset(),
                registries::readInstrument);
        add(new PrincipalStateDecoder(), registries::readPrincipal);
        add(new AccountStateDecoder(), AccountStateDecoder.maxOrderQuantityEncodingOffset(), accounts::readAccount);
        add(new ApiKeyStateDecoder(), ApiKeyStateDecoder.expireTimeEncodingOffset(), registries::readApiKey);
        add(new BalanceStateDecoder(), accounts::readBalance);
        add(new OrderStateDecoder(), OrderStateDecoder.placeEncodingOffset(), orders::read);
        add(
                new DepositStateDecoder(),
                DepositStateDecoder.sequenceEncodingOffset(),
                each -> CapacitySnapshot.read(each, state));
        add(new RequestStateDecoder(), RequestStateDecoder.reserveFirmEncodingOffset(), accounts::readRequest);
        add(new PositionStateDecoder(), protections::readPosition);
        add(new OpenConnectionStateDecoder(), protections::readConnection);
        add(new WithdrawalRulesStateDecoder(), withdrawals::readRules);
        add(new WithdrawalCounterStateDecoder(), withdrawals::readCounter);
        add(
                new OpenWithdrawalStateDecoder(),
                OpenWithdrawalStateDecoder.beneficiaryEncodingOffset(),
                withdrawals::readOpen);
        add(new WithdrawalDayStateDecoder(), withdrawals::readDay);
        add(new RetentionStateDecoder(), retention::readRetention);
        add(new ConsumerStateDecoder(), retention::readConsumer);
        add(new JournalCheckpointStateDecoder(), retention::readCheckpoint);
        add(new JournalSpaceStateDecoder(), retention::readSpace);
        add(new SpendingLimitStateDecoder(), spending::readLimit);
        add(new ChargedOrderStateDecoder(), spending::readOrder);
        add(new ListedOrderStateDecoder(), ListedOrderStateDecoder.exemptKeyEncodingOffset(), lists::read);
        add(new VolumeTierStateDecoder(), fees::read);
        add(new MarketFeesStateDecoder(), fees::read);
        add(new FirmVolumeStateDecoder(), fees::read);
        add(new VolumeDayStateDecoder(), fees::read);
        add(new MakerProtectionStateDecoder(), makers::read);
        add(new MakerFillStateDecoder(), makers::read);
        add(new FirmTimerStateDecoder(), accounts::readFirmTimer);
        add(new SenderStateDecoder(), senders::read);
        add(new SenderOutcomeStateDecoder(), senders::read);
        add(new PurgeStateDecoder(), each -> PurgeSnapshot.read(each, state));
        add(new BackEndAccountStateDecoder(), accounts::readBackEnd);
        add(new SnapshotEndDecoder(), this::readEnd);
    }

    public boolean isComplete() {
        return complete;
    }

    public boolean isStarted() {
        return count != 0;
    }

    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        check(length >= MessageHeaderDecoder.ENCODED_LENGTH, "a message is cut short");
        header.wrap(buffer, offset);
        final int templateId = header.templateId();
        final Route<?> route = routes.get(templateId);
        check(header.schemaId() == SnapshotHeaderDecoder.SCHEMA_ID, "a message has another schema");
        check(
                header.blockLength() == length - MessageHeaderDecoder.ENCODED_LENGTH
                        && (route == null || header.blockLength() >= route.minimumBlockLength()),
                "a message has the wrong length");
        check(!complete, "a message follows its end");
        check(count == 0 == (templateId == SnapshotHeaderDecoder.TEMPLATE_ID), "its header is not the first message");
        final int place = SnapshotOrder.place(templateId);
        check(place >= lastPlace, "its messages are out of order");
        lastPlace = place;
        if (route == null) {
            throw damaged("a message has the unknown template id " + templateId);
        }

        try {
            route.read(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header);
        } catch (final ArithmeticException | IndexOutOfBoundsException e) {
            throw new IllegalStateException("the snapshot is damaged: a value is out of range", e);
        }
        hash = ChainHash.extend(hash, buffer, offset, length);
        count++;
    }

    private <D extends MessageDecoderFlyweight> void add(final D decoder, final Consumer<D> reader) {
        add(decoder, decoder.sbeBlockLength(), reader);
    }

    /** Registers a message that has grown. Its minimum block length lacks the fields that later versions added. */
    private <D extends MessageDecoderFlyweight> void add(
            final D decoder, final int minimumBlockLength, final Consumer<D> reader) {
        routes.put(decoder.sbeTemplateId(), new Route<>(decoder, minimumBlockLength, reader));
    }

    private void readHeader(final SnapshotHeaderDecoder snapshotHeader) {
        check(
                snapshotHeader.snapshotVersion() >= SnapshotWriter.FIRST_VERSION
                        && snapshotHeader.snapshotVersion() <= EncodingVersions.LAST_SNAPSHOT,
                "this build does not know its version " + snapshotHeader.snapshotVersion());
        check(
                snapshotHeader.encodingVersion() >= JournalFramer.FIRST_ENCODING_VERSION
                        && snapshotHeader.encodingVersion() <= JournalFramer.LAST_ENCODING_VERSION,
                "this build does not know the events' version " + snapshotHeader.encodingVersion());
        state.encodingVersion(snapshotHeader.encodingVersion());
        state.initialised(snapshotHeader.initialised() == BooleanType.TRUE);
        state.time(snapshotHeader.time());
        state.nextOrderId(snapshotHeader.nextOrderId());
        state.nextTradeId(snapshotHeader.nextTradeId());
        state.clusterName.read(
                snapshotHeader.buffer(), snapshotHeader.offset() + SnapshotHeaderDecoder.clusterNameEncodingOffset());
        state.requests.expire(state.time());
        framer.restore(snapshotHeader.lastSequence(), snapshotHeader.chainHash(), snapshotHeader.journalPosition());
    }

    private void readEnd(final SnapshotEndDecoder end) {
        check(end.messageCount() == count, "messages are missing: " + end.messageCount() + " written, " + count);
        check(end.checksum() == hash, "its checksum is wrong");
        accounts.finish();
        PurgeSnapshot.finish(state);
        complete = true;
    }

    static void check(final boolean condition, final String message) {
        if (!condition) {
            throw damaged(message);
        }
    }

    private static IllegalStateException damaged(final String message) {
        return new IllegalStateException("the snapshot is damaged: " + message);
    }
}
