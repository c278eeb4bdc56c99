package io.unidatum.exchange.cli.operator.recovery.losses;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.sbe.common.AccountStatus;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;

/**
 * A change as a ledger has recorded it. Most are rows of {@code admin_audit}, and the others have the same form.
 *
 * @param sequence 0 for a change that only PostgreSQL records.
 * @param event the name in {@code admin_audit}, or one of this class's constants.
 * @param account 0 if the change concerns no account.
 * @param details the fields of the audit, with the names {@code asset} and {@code market} beside their ids, and with
 *     {@code firm} if the account is a sub-account.
 */
public record RecordedChange(long sequence, Instant time, String event, long account, JsonNode details) {
    public static final String DEPOSIT = "Deposit";
    public static final String WITHDRAWAL = "Withdrawal";

    /** A withdrawal that an earlier recovery has found lost. Only its key is carried over. */
    public static final String LOST_WITHDRAWAL = "LostWithdrawal";

    public static final String INSTRUCTIONS = "DepositInstructions";
    public static final String ACCOUNT = "AccountChanged";
    public static final String API_KEY = "ApiKeyChanged";

    /** A firm's back end has opened an account. Its other changes are compared as those of accounts and keys. */
    public static final String OPENING = "BackEndChanged";

    public static final String BALANCE = "BalanceChanged";
    public static final String CANCEL = "WithdrawalCancelRequested";
    public static final String PRINCIPAL = "PrincipalChanged";
    public static final String SPENDING_LIMIT = "SpendingLimitChanged";
    public static final String ACCOUNT_LIMITS = "AccountLimitsChanged";
    public static final String WITHDRAWAL_RULES = "WithdrawalRulesChanged";
    public static final String MARKET_RULES = "InstrumentRulesChanged";
    public static final String MARKET_TERMS = "InstrumentTermsChanged";
    public static final String STATUS = "InstrumentStatusChanged";
    public static final String LISTING = "ListingChanged";

    /** The replaced database has ended with every market halted. */
    public static final String ALL_HALTED = "AllHalted";

    /** The upper half of the request id of each restriction that a recovery sends. It is "RECOVERY" in ASCII. */
    public static final long REPAIR_REQUESTS = 0x5245434f56455259L;

    // The bits of an API key's field "permissions".
    public static final int MAY_READ = 1;
    public static final int MAY_TRADE = 1 << 1;
    public static final int MAY_WITHDRAW = 1 << 2;

    static final Comparator<RecordedChange> OLDEST_FIRST =
            Comparator.comparing(RecordedChange::time).thenComparing(RecordedChange::sequence);

    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** Reads a row whose columns are this record's components. */
    static RecordedChange read(final ResultSet row) throws SQLException {
        return new RecordedChange(
                row.getLong(1), row.getTimestamp(2).toInstant(), row.getString(3), row.getLong(4), json(row, 5));
    }

    static JsonNode json(final ResultSet row, final int column) throws SQLException {
        try {
            return MAPPER.readTree(row.getString(column));
        } catch (final JsonProcessingException ex) {
            throw new SQLException("PostgreSQL has returned invalid JSON", ex);
        }
    }

    public boolean is(final String name) {
        return event.equals(name);
    }

    /** Whether a recovery has made this change, to apply the restricting part of a lost one. */
    public boolean isRepair() {
        return flag("isRepair");
    }

    /** Whether a firm's back end has made this change of an account. */
    public boolean isByBackEnd() {
        return flag("byBackEnd");
    }

    boolean isAfter(final RecordedChange other) {
        return OLDEST_FIRST.compare(this, other) > 0;
    }

    RecordedChange with(final JsonNode fields) {
        return new RecordedChange(sequence, time, event, account, fields);
    }

    /** Returns a simultaneous change of the key to which this change refers, for looking that key up. */
    public RecordedChange ofItsKey() {
        return new RecordedChange(sequence, time, API_KEY, account, fields("apiKeyId"));
    }

    /** Returns a simultaneous change of the status of this change's account. */
    public RecordedChange ofItsAccount(final AccountStatus status) {
        return new RecordedChange(sequence, time, ACCOUNT, account, fields().put("status", status.name()));
    }

    /** Returns a field as text; empty if it is missing or null. */
    public String text(final String field) {
        return details.path(field).asText("");
    }

    public long number(final String field) {
        return details.path(field).asLong();
    }

    public boolean flag(final String field) {
        return details.path(field).asBoolean();
    }

    /** Returns an amount in whole units, as commands take it. */
    public String decimal(final String field) {
        return Decimal8.format(number(field));
    }

    /** Returns the fields that say which thing has changed. A later change of that thing supersedes this one. */
    ObjectNode subject() {
        return switch (event) {
            case ACCOUNT -> fields();
            case DEPOSIT, WITHDRAWAL -> fields("id");
            case CANCEL -> fields("withdrawalId");
            case LOST_WITHDRAWAL -> fields("id", "asset", "amount", "state", "requestId");
            case BALANCE -> fields("kind", "assetId", "amount", "reason");
            // The restore itself halts every market, which must not count as a repetition.
            case STATUS -> fields("instrumentId", "reason");
            default -> fields("apiKeyId", "publicKey", "assetId", "instrumentId", "feeTier", "consumer");
        };
    }

    /** Returns a copy of some fields. */
    public ObjectNode fields(final String... names) {
        return details.<ObjectNode>deepCopy().retain(names);
    }
}
