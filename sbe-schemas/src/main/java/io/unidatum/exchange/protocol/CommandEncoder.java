package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.AcknowledgeJournalEncoder;
import io.unidatum.exchange.sbe.order.AdjustBalanceEncoder;
import io.unidatum.exchange.sbe.order.AmendOrderEncoder;
import io.unidatum.exchange.sbe.order.BalancesQueryEncoder;
import io.unidatum.exchange.sbe.order.BatchEncoder;
import io.unidatum.exchange.sbe.order.CancelOrderEncoder;
import io.unidatum.exchange.sbe.order.CancelWithdrawalEncoder;
import io.unidatum.exchange.sbe.order.CloseAccountEncoder;
import io.unidatum.exchange.sbe.order.ClusterTimeQueryEncoder;
import io.unidatum.exchange.sbe.order.CreateAccountEncoder;
import io.unidatum.exchange.sbe.order.CreateAssetEncoder;
import io.unidatum.exchange.sbe.order.CreateInstrumentEncoder;
import io.unidatum.exchange.sbe.order.DepositEncoder;
import io.unidatum.exchange.sbe.order.EndWithdrawalEncoder;
import io.unidatum.exchange.sbe.order.FirmMassCancelEncoder;
import io.unidatum.exchange.sbe.order.GenesisEncoder;
import io.unidatum.exchange.sbe.order.KillSwitchEncoder;
import io.unidatum.exchange.sbe.order.MassCancelEncoder;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.MoveFundsEncoder;
import io.unidatum.exchange.sbe.order.NewOcoEncoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.NewOrderListEncoder;
import io.unidatum.exchange.sbe.order.OpenBackEndAccountEncoder;
import io.unidatum.exchange.sbe.order.OpenSenderEncoder;
import io.unidatum.exchange.sbe.order.RaiseIdsEncoder;
import io.unidatum.exchange.sbe.order.RecordStateHashEncoder;
import io.unidatum.exchange.sbe.order.ReplaceOrderEncoder;
import io.unidatum.exchange.sbe.order.ReportJournalSpaceEncoder;
import io.unidatum.exchange.sbe.order.RequestWithdrawalEncoder;
import io.unidatum.exchange.sbe.order.SetAccountEncoder;
import io.unidatum.exchange.sbe.order.SetAccountLimitsEncoder;
import io.unidatum.exchange.sbe.order.SetApiKeyEncoder;
import io.unidatum.exchange.sbe.order.SetAssetEncoder;
import io.unidatum.exchange.sbe.order.SetBackEndBlockEncoder;
import io.unidatum.exchange.sbe.order.SetBackEndKeyEncoder;
import io.unidatum.exchange.sbe.order.SetCapacityEncoder;
import io.unidatum.exchange.sbe.order.SetConnectionEncoder;
import io.unidatum.exchange.sbe.order.SetConsumerEncoder;
import io.unidatum.exchange.sbe.order.SetDeadManTimerEncoder;
import io.unidatum.exchange.sbe.order.SetEncodingVersionEncoder;
import io.unidatum.exchange.sbe.order.SetFeeTierEncoder;
import io.unidatum.exchange.sbe.order.SetFirmDeadManTimerEncoder;
import io.unidatum.exchange.sbe.order.SetInstrumentRulesEncoder;
import io.unidatum.exchange.sbe.order.SetInstrumentStatusEncoder;
import io.unidatum.exchange.sbe.order.SetInstrumentTermsEncoder;
import io.unidatum.exchange.sbe.order.SetListingEncoder;
import io.unidatum.exchange.sbe.order.SetMakerProtectionEncoder;
import io.unidatum.exchange.sbe.order.SetMarketFeesEncoder;
import io.unidatum.exchange.sbe.order.SetPrincipalEncoder;
import io.unidatum.exchange.sbe.order.SetRetentionEncoder;
import io.unidatum.exchange.sbe.order.SetSpendingLimitEncoder;
import io.unidatum.exchange.sbe.order.SetSubAccountEncoder;
import io.unidatum.exchange.sbe.order.SetVolumeTierEncoder;
import io.unidatum.exchange.sbe.order.SetWithdrawalRulesEncoder;
import io.unidatum.exchange.sbe.order.TestOrderEncoder;
import io.unidatum.exchange.sbe.order.TransferEncoder;
import java.nio.ByteOrder;
import java.util.concurrent.ThreadLocalRandom;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * Encodes commands, one at a time: set the header fields, call the command's method, and fill in its fields. Omitted
 * fields are left unset. Then {@link #buffer()} holds {@link #length()} bytes at {@link #offset()}.
 *
 * <pre>{@code
 * commands.newRequestId().account(1001).newOrder().instrumentId(1).side(Side.BUY).price(price) ...
 * }</pre>
 *
 * <p>Some commands have two forms. The short one has the same bytes as in earlier releases. The long one adds fields
 * that the cluster ignores before {@link EncodingVersions#LIFECYCLES}, and may exceed
 * {@link CommandRules#MAX_FIXED_LENGTH}.
 *
 * <p>May be reused; trading commands then allocate nothing. Not thread safe.
 */
public final class CommandEncoder {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int LONG_FORMS_VERSION = 10;

    private NewOrderEncoder newOrder;
    private CancelOrderEncoder cancelOrder;
    private AmendOrderEncoder amendOrder;
    private MassQuoteEncoder massQuote;
    private BatchEncoder batch;
    private MutableDirectBuffer buffer;
    private int offset;
    private MessageEncoderFlyweight command;

    /** The number of bytes by which the last command's block is shorter than in the schema. */
    private int omitted;

    private long requestIdHigh;
    private long requestIdLow;
    private long account;
    private long actor;
    private long connectionId;
    private long validUntil;

    /** Creates an encoder with its own buffer, which is large enough for any single command. */
    public CommandEncoder() {
        this(new UnsafeBuffer(new byte[CommandRules.MAX_LENGTH]), 0);
    }

    public CommandEncoder(final MutableDirectBuffer buffer, final int offset) {
        wrap(buffer, offset);
    }

    /** Sets the buffer and offset for the next command. */
    public CommandEncoder wrap(final MutableDirectBuffer target, final int index) {
        buffer = target;
        offset = index;
        return this;
    }

    public MutableDirectBuffer buffer() {
        return buffer;
    }

    /** Index in the buffer at which the last command begins. */
    public int offset() {
        return offset;
    }

    /** Length of the last command in bytes, including its SBE message header. */
    public int length() {
        return HEADER + command.encodedLength() - omitted;
    }

    /** Sets the id that makes the next command idempotent. */
    public CommandEncoder requestId(final long high, final long low) {
        requestIdHigh = high;
        requestIdLow = low;
        return this;
    }

    /** Generates a random request id for the next command. */
    public CommandEncoder newRequestId() {
        final ThreadLocalRandom random = ThreadLocalRandom.current();
        return requestId(random.nextLong(), random.nextLong());
    }

    /** Sets the account for subsequent commands. Depending on the command, 0 means no account or all accounts. */
    public CommandEncoder account(final long value) {
        account = value;
        return this;
    }

    /** Sets the actor for subsequent commands: an API key id, or 0. */
    public CommandEncoder actor(final long value) {
        actor = value;
        return this;
    }

    /** Sets the logical connection for subsequent orders; 0 for none. */
    public CommandEncoder connectionId(final long value) {
        connectionId = value;
        return this;
    }

    /** Sets the cluster time, in ns, at which subsequent commands expire. */
    public CommandEncoder validUntil(final long timeNs) {
        validUntil = timeNs;
        return this;
    }

    public GenesisEncoder genesis() {
        return begin(new GenesisEncoder());
    }

    public ClusterTimeQueryEncoder clusterTimeQuery() {
        return begin(new ClusterTimeQueryEncoder());
    }

    public BalancesQueryEncoder balancesQuery() {
        return begin(new BalancesQueryEncoder());
    }

    public ReportJournalSpaceEncoder reportJournalSpace() {
        return begin(new ReportJournalSpaceEncoder());
    }

    public OpenSenderEncoder openSender() {
        return begin(new OpenSenderEncoder());
    }

    public NewOrderEncoder newOrder() {
        if (newOrder == null) {
            newOrder = new NewOrderEncoder();
        }
        return begin(newOrder).selfTradePrevention(SelfTradePrevention.NULL_VAL);
    }

    public CancelOrderEncoder cancelOrder() {
        if (cancelOrder == null) {
            cancelOrder = new CancelOrderEncoder();
        }
        return begin(cancelOrder);
    }

    public AmendOrderEncoder amendOrder() {
        if (amendOrder == null) {
            amendOrder = new AmendOrderEncoder();
        }
        return begin(amendOrder);
    }

    public NewOcoEncoder newOco() {
        return begin(new NewOcoEncoder()).selfTradePrevention(SelfTradePrevention.NULL_VAL);
    }

    /** Begins an order list. Add the orders with {@code ordersCount}, and set every field of each. */
    public NewOrderListEncoder newOrderList() {
        return begin(new NewOrderListEncoder());
    }

    /** Begins a mass cancel, which by default covers both sides of every instrument. */
    public MassCancelEncoder massCancel() {
        return begin(new MassCancelEncoder()).side(Side.NULL_VAL);
    }

    /** Begins a firm-wide mass cancel, which by default covers both sides of every instrument. */
    public FirmMassCancelEncoder firmMassCancel() {
        return begin(new FirmMassCancelEncoder()).side(Side.NULL_VAL);
    }

    /** Begins a cancel-and-replace. Add the new order with {@code ordersCount(1)}, and set all of its fields. */
    public ReplaceOrderEncoder replaceOrder() {
        return begin(new ReplaceOrderEncoder()).requiredStatus(OrderStatus.NULL_VAL);
    }

    /** Begins a test envelope. Encode the command to test immediately after it. */
    public TestOrderEncoder testOrder() {
        return begin(new TestOrderEncoder());
    }

    public KillSwitchEncoder killSwitch() {
        return begin(new KillSwitchEncoder());
    }

    /** Begins a mass quote. Always call {@code quotesCount}, even if there are no levels. */
    public MassQuoteEncoder massQuote() {
        if (massQuote == null) {
            massQuote = new MassQuoteEncoder();
        }
        return begin(massQuote).selfTradePrevention(SelfTradePrevention.NULL_VAL);
    }

    /** Begins a batch envelope. Encode the commands immediately after it. */
    public BatchEncoder batch() {
        if (batch == null) {
            batch = new BatchEncoder();
        }
        return begin(batch);
    }

    public SetConnectionEncoder setConnection() {
        return begin(new SetConnectionEncoder());
    }

    public SetDeadManTimerEncoder setDeadManTimer() {
        return begin(new SetDeadManTimerEncoder());
    }

    public SetFirmDeadManTimerEncoder setFirmDeadManTimer() {
        return begin(new SetFirmDeadManTimerEncoder());
    }

    /** Begins the short form, which ends before {@code beneficiary}. */
    public RequestWithdrawalEncoder requestWithdrawal() {
        return beginShort(new RequestWithdrawalEncoder(), RequestWithdrawalEncoder.beneficiaryEncodingOffset());
    }

    /** Begins the long form. */
    public RequestWithdrawalEncoder requestWithdrawalWithBeneficiary() {
        return beginLong(new RequestWithdrawalEncoder());
    }

    public CancelWithdrawalEncoder cancelWithdrawal() {
        return begin(new CancelWithdrawalEncoder());
    }

    public TransferEncoder transfer() {
        return begin(new TransferEncoder());
    }

    public SetMakerProtectionEncoder setMakerProtection() {
        return begin(new SetMakerProtectionEncoder());
    }

    public SetSubAccountEncoder setSubAccount() {
        return begin(new SetSubAccountEncoder());
    }

    /** Begins the short form, which ends before {@code displayName}. */
    public CreateAssetEncoder createAsset() {
        return beginShort(new CreateAssetEncoder(), CreateAssetEncoder.displayNameEncodingOffset());
    }

    /** Begins the long form, by default with a scale of 1 and 8 decimals. */
    public CreateAssetEncoder createAssetWithDescription() {
        return beginLong(new CreateAssetEncoder()).scale(1).decimals((short) ProtocolLimits.MAX_ASSET_DECIMALS);
    }

    /** Begins the short form, which ends before {@code minNotional}. */
    public CreateInstrumentEncoder createInstrument() {
        return beginShort(new CreateInstrumentEncoder(), CreateInstrumentEncoder.minNotionalEncodingOffset());
    }

    /** Begins the long form, by default for an instrument that opens at once. */
    public CreateInstrumentEncoder createInstrumentWithListing() {
        return beginLong(new CreateInstrumentEncoder()).listing(ListingState.LISTED);
    }

    public SetAssetEncoder setAsset() {
        return begin(new SetAssetEncoder());
    }

    public SetListingEncoder setListing() {
        return begin(new SetListingEncoder());
    }

    public SetInstrumentTermsEncoder setInstrumentTerms() {
        return begin(new SetInstrumentTermsEncoder());
    }

    public SetInstrumentStatusEncoder setInstrumentStatus() {
        return begin(new SetInstrumentStatusEncoder());
    }

    public CreateAccountEncoder createAccount() {
        return begin(new CreateAccountEncoder());
    }

    public SetAccountEncoder setAccount() {
        return begin(new SetAccountEncoder());
    }

    public CloseAccountEncoder closeAccount() {
        return begin(new CloseAccountEncoder());
    }

    public OpenBackEndAccountEncoder openBackEndAccount() {
        return begin(new OpenBackEndAccountEncoder());
    }

    public SetBackEndKeyEncoder setBackEndKey() {
        return begin(new SetBackEndKeyEncoder());
    }

    public SetBackEndBlockEncoder setBackEndBlock() {
        return begin(new SetBackEndBlockEncoder());
    }

    public SetFeeTierEncoder setFeeTier() {
        return begin(new SetFeeTierEncoder());
    }

    public SetVolumeTierEncoder setVolumeTier() {
        return begin(new SetVolumeTierEncoder());
    }

    public SetMarketFeesEncoder setMarketFees() {
        return begin(new SetMarketFeesEncoder());
    }

    /** Begins the short form, which ends before {@code keptPermissions}. */
    public SetApiKeyEncoder setApiKey() {
        return beginShort(new SetApiKeyEncoder(), SetApiKeyEncoder.keptPermissionsEncodingOffset());
    }

    /** Begins the long form, whose last field the cluster ignores before {@link EncodingVersions#SAFEGUARDS}. */
    public SetApiKeyEncoder setApiKeyWithKeptPermissions() {
        return begin(
                new SetApiKeyEncoder(), SetApiKeyEncoder.BLOCK_LENGTH, SetApiKeyEncoder.keptPermissionsSinceVersion());
    }

    public SetSpendingLimitEncoder setSpendingLimit() {
        return begin(new SetSpendingLimitEncoder());
    }

    public SetPrincipalEncoder setPrincipal() {
        return begin(new SetPrincipalEncoder());
    }

    /** Begins the short form, which ends before {@code reference}. */
    public DepositEncoder deposit() {
        return beginShort(new DepositEncoder(), DepositEncoder.referenceEncodingOffset());
    }

    /** Begins the long form. */
    public DepositEncoder depositWithReference() {
        return beginLong(new DepositEncoder());
    }

    /** Begins the short form, which ends before {@code adjustmentId}. */
    public AdjustBalanceEncoder adjustBalance() {
        return beginShort(new AdjustBalanceEncoder(), AdjustBalanceEncoder.adjustmentIdEncodingOffset());
    }

    /** Begins the long form. */
    public AdjustBalanceEncoder adjustBalanceWithReference() {
        return beginLong(new AdjustBalanceEncoder());
    }

    public MoveFundsEncoder moveFunds() {
        return begin(new MoveFundsEncoder());
    }

    public RecordStateHashEncoder recordStateHash() {
        return begin(new RecordStateHashEncoder());
    }

    public SetEncodingVersionEncoder setEncodingVersion() {
        return begin(new SetEncodingVersionEncoder());
    }

    public SetAccountLimitsEncoder setAccountLimits() {
        return begin(new SetAccountLimitsEncoder());
    }

    public SetInstrumentRulesEncoder setInstrumentRules() {
        return begin(new SetInstrumentRulesEncoder());
    }

    public SetWithdrawalRulesEncoder setWithdrawalRules() {
        return begin(new SetWithdrawalRulesEncoder());
    }

    /** Begins the short form, which ends before {@code reference}. */
    public EndWithdrawalEncoder endWithdrawal() {
        return beginShort(new EndWithdrawalEncoder(), EndWithdrawalEncoder.referenceEncodingOffset());
    }

    /** Begins the long form. */
    public EndWithdrawalEncoder endWithdrawalWithReference() {
        return beginLong(new EndWithdrawalEncoder());
    }

    public SetConsumerEncoder setConsumer() {
        return begin(new SetConsumerEncoder());
    }

    public AcknowledgeJournalEncoder acknowledgeJournal() {
        return begin(new AcknowledgeJournalEncoder());
    }

    public SetRetentionEncoder setRetention() {
        return begin(new SetRetentionEncoder());
    }

    public SetCapacityEncoder setCapacity() {
        return begin(new SetCapacityEncoder());
    }

    public RaiseIdsEncoder raiseIds() {
        return begin(new RaiseIdsEncoder());
    }

    private <T extends MessageEncoderFlyweight> T begin(final T encoder) {
        return begin(encoder, encoder.sbeBlockLength(), versionOf(encoder.sbeTemplateId()));
    }

    private <T extends MessageEncoderFlyweight> T beginShort(final T encoder, final int blockLength) {
        return begin(encoder, blockLength, versionOf(encoder.sbeTemplateId()));
    }

    private <T extends MessageEncoderFlyweight> T beginLong(final T encoder) {
        return begin(encoder, encoder.sbeBlockLength(), LONG_FORMS_VERSION);
    }

    private <T extends MessageEncoderFlyweight> T begin(final T encoder, final int blockLength, final int version) {
        final int block = offset + HEADER;
        putShort(offset + MessageHeaderEncoder.blockLengthEncodingOffset(), blockLength);
        putShort(offset + MessageHeaderEncoder.templateIdEncodingOffset(), encoder.sbeTemplateId());
        putShort(offset + MessageHeaderEncoder.schemaIdEncodingOffset(), encoder.sbeSchemaId());
        putShort(offset + MessageHeaderEncoder.versionEncodingOffset(), version);
        buffer.setMemory(block, blockLength, (byte) 0);
        putLong(block + CommandHeaderEncoder.requestIdHighEncodingOffset(), requestIdHigh);
        putLong(block + CommandHeaderEncoder.requestIdLowEncodingOffset(), requestIdLow);
        putLong(block + CommandHeaderEncoder.accountEncodingOffset(), account);
        putLong(block + CommandHeaderEncoder.actorEncodingOffset(), actor);
        putLong(block + CommandHeaderEncoder.connectionIdEncodingOffset(), connectionId);
        putLong(block + CommandHeaderEncoder.validUntilEncodingOffset(), validUntil);
        encoder.wrap(buffer, block);
        command = encoder;
        omitted = encoder.sbeBlockLength() - blockLength;
        return encoder;
    }

    /**
     * Returns the version for a command's header. It is pinned per template because the cluster recognises a retry only
     * if the bytes are identical, and during an upgrade a different build may send the retry. When a command gains a
     * field, give it a long form with that field's version.
     */
    private static int versionOf(final int templateId) {
        return switch (templateId) {
            case NewOrderListEncoder.TEMPLATE_ID, SetSpendingLimitEncoder.TEMPLATE_ID -> 5;
            case TransferEncoder.TEMPLATE_ID,
                    SetMakerProtectionEncoder.TEMPLATE_ID,
                    SetSubAccountEncoder.TEMPLATE_ID,
                    SetVolumeTierEncoder.TEMPLATE_ID,
                    SetMarketFeesEncoder.TEMPLATE_ID -> 6;
            case ReplaceOrderEncoder.TEMPLATE_ID,
                    TestOrderEncoder.TEMPLATE_ID,
                    FirmMassCancelEncoder.TEMPLATE_ID,
                    SetFirmDeadManTimerEncoder.TEMPLATE_ID -> 7;
            case DepositEncoder.TEMPLATE_ID, SetCapacityEncoder.TEMPLATE_ID -> 8;
            case OpenSenderEncoder.TEMPLATE_ID -> 9;
            case SetListingEncoder.TEMPLATE_ID,
                    SetInstrumentTermsEncoder.TEMPLATE_ID,
                    SetAssetEncoder.TEMPLATE_ID,
                    MoveFundsEncoder.TEMPLATE_ID,
                    CloseAccountEncoder.TEMPLATE_ID -> 10;
            case CancelWithdrawalEncoder.TEMPLATE_ID,
                    OpenBackEndAccountEncoder.TEMPLATE_ID,
                    SetBackEndKeyEncoder.TEMPLATE_ID,
                    SetBackEndBlockEncoder.TEMPLATE_ID -> 11;
            default -> 4;
        };
    }

    private void putShort(final int index, final int value) {
        buffer.putShort(index, (short) value, ByteOrder.LITTLE_ENDIAN);
    }

    private void putLong(final int index, final long value) {
        buffer.putLong(index, value, ByteOrder.LITTLE_ENDIAN);
    }
}
