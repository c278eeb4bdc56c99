package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.auth.KeyCheck;
import io.unidatum.exchange.gateway.core.auth.TestAccounts;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import io.unidatum.exchange.runtime.Hmac;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.field.HeartBtInt;
import quickfix.field.MsgSeqNum;
import quickfix.field.NextExpectedMsgSeqNum;
import quickfix.field.OrigSendingTime;
import quickfix.field.Password;
import quickfix.field.PossDupFlag;
import quickfix.field.RawData;
import quickfix.field.ResetSeqNumFlag;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;
import quickfix.field.Username;

/**
 * Authenticates and validates Logon messages. Username holds the API key, and RawData the HMAC-SHA256, under the key's
 * secret, of MsgType, SenderCompID, TargetCompID, MsgSeqNum and SendingTime as sent, separated by SOH. Thread safe.
 */
record FixLogonCheck(KeyCheck keys, TestAccounts testAccounts) {
    /** The exchange's CompID in every session. */
    static final String COMP_ID = "SPOT";

    private static final Pattern CLIENT = Pattern.compile("[A-Za-z0-9_-]{1,32}");
    private static final int MAX_HEARTBEAT_S = 300;
    private static final long DEFAULT_WINDOW_MS = 10_000;
    private static final long MAX_WINDOW_MS = 60_000;
    private static final int HEX_LENGTH = 64;

    /** Thrown when a logon is rejected. The message gives the reason. */
    static final class Refused extends Exception {
        private static final long serialVersionUID = 1L;

        private transient Caller caller;

        Refused(final String message) {
            super(message, null, false, false);
        }

        /** Returns the caller, or null if authentication failed. */
        Caller caller() {
            return caller;
        }
    }

    /** Validates a Logon and returns its caller. */
    Caller check(final Message logon, final FixPurpose purpose, final String address) throws Refused {
        try {
            final Caller caller = callerOf(logon, address);
            try {
                checkFields(logon, purpose);
                if (!purpose.permits(caller)) {
                    throw new Refused("this API key lacks the permissions that this port needs");
                }
            } catch (final Refused ex) {
                ex.caller = caller;
                throw ex;
            }
            return caller;
        } catch (final FieldNotFound ex) {
            throw new Refused("field " + ex.field + " is missing");
        } catch (final ApiException ex) {
            throw new Refused(ex.error().message());
        }
    }

    /** Implements {@link FixLogon#prove}. */
    Caller checkFurtherKey(
            final Message logon,
            final FixPurpose purpose,
            final String address,
            final String apiKey,
            final String signature) {
        final Message copy = (Message) logon.clone();
        copy.setString(Username.FIELD, apiKey);
        copy.removeField(Password.FIELD);
        copy.removeField(RawData.FIELD);
        if (signature != null) {
            copy.setString(RawData.FIELD, signature);
        }
        try {
            return check(copy, purpose, address);
        } catch (final Refused ex) {
            throw new ApiException(401, "INVALID_SIGNATURE", "FurtherKey (25202) " + apiKey + ": " + ex.getMessage());
        }
    }

    /** Makes the checks that QuickFIX/J would make only after the takeover. */
    private static void checkHeader(final Message logon) throws Refused {
        final Instant sent = requireTimely(logon, ClientClock.MAX_LAG_MS);
        if (Headers.number(logon) < 1) {
            throw new Refused("MsgSeqNum (34) must be a number above 0");
        }
        final Instant original = Headers.time(logon, OrigSendingTime.FIELD);
        if (FixValues.isYes(logon.getHeader(), PossDupFlag.FIELD) && (original == null || original.isAfter(sent))) {
            throw new Refused("PossDupFlag (43) needs an OrigSendingTime (122) that is not after SendingTime (52)");
        }
    }

    private static void checkFields(final Message logon, final FixPurpose purpose) throws FieldNotFound, Refused {
        checkHeader(logon);
        if (!logon.getHeader().getString(TargetCompID.FIELD).equals(COMP_ID)) {
            throw new Refused("TargetCompID (56) must be " + COMP_ID);
        }
        if (!isName(logon.getHeader().getString(SenderCompID.FIELD))) {
            throw new Refused("SenderCompID (49) must be 1 to 32 letters, digits, - or _");
        }
        final String heartbeat = logon.getString(HeartBtInt.FIELD);
        if (!heartbeat.matches("[0-9]{1,3}")
                || Integer.parseInt(heartbeat) < 1
                || Integer.parseInt(heartbeat) > MAX_HEARTBEAT_S) {
            throw new Refused("HeartBtInt (108) must be 1 to " + MAX_HEARTBEAT_S + " seconds");
        }
        final boolean isReset = isReset(logon);
        if (isReset && !logon.getHeader().getString(MsgSeqNum.FIELD).equals("1")) {
            throw new Refused("with ResetSeqNumFlag (141), MsgSeqNum (34) must be 1");
        }
        if (!isReset && !purpose.isPersistent()) {
            throw new Refused("this port keeps no sequence numbers: log on with ResetSeqNumFlag (141) = Y");
        }
        final String expected =
                logon.getOptionalString(NextExpectedMsgSeqNum.FIELD).orElse("1");
        if (!expected.matches("0*[1-9][0-9]{0,8}")) {
            throw new Refused("NextExpectedMsgSeqNum (789) must be a number above 0");
        }
        if (isReset && Integer.parseInt(expected) != 1) {
            throw new Refused("with ResetSeqNumFlag (141), NextExpectedMsgSeqNum (789) must be 1");
        }
    }

    static boolean isName(final String client) {
        return CLIENT.matcher(client).matches();
    }

    /** Whether the Logon resets both sequence numbers to 1. */
    static boolean isReset(final Message logon) {
        return FixValues.isYes(logon, ResetSeqNumFlag.FIELD);
    }

    /**
     * Returns the signature, or null. Some clients cannot set RawData, so a Password in signature format is also
     * accepted.
     */
    private static String given(final Message logon) {
        final String password = logon.getOptionalString(Password.FIELD).orElse("");
        return logon.getOptionalString(RawData.FIELD)
                .orElse(signature(password).length == HEX_LENGTH / 2 ? password : null);
    }

    private Caller callerOf(final Message logon, final String address) throws FieldNotFound, Refused {
        final String given = given(logon);
        if (testAccounts.enabled() && given == null) {
            return testAccounts.caller(logon.isSetField(Username.FIELD) ? logon.getString(Username.FIELD) : null);
        }
        final String name = logon.getString(Username.FIELD);
        if (given == null) {
            throw new FieldNotFound(RawData.FIELD);
        }
        requireTimely(logon, windowMs(logon));
        final byte[] signature = signature(given);
        final byte[] signed = signed(logon);
        final KeyCheck.Signer signer =
                keys.signer(name, address, signature, secret -> isSigned(signature, signed, secret));
        if (signer != null) {
            return signer.caller();
        }
        throw new Refused(
                keys.isComplete()
                        ? "the API key in Username (553) or its signature in RawData (96) is not valid"
                        : "this gateway is still starting and does not know all API keys: log on again in a moment");
    }

    private static Instant requireTimely(final Message logon, final long windowMs) throws Refused {
        final Instant sent = Headers.time(logon, SendingTime.FIELD);
        if (sent == null) {
            throw new Refused("SendingTime (52) is missing or malformed");
        }
        final Instant now = Instant.now();
        if (Math.abs(now.toEpochMilli() - sent.toEpochMilli()) > windowMs) {
            throw new Refused("SendingTime (52) is too far from the exchange's clock, which is at " + now);
        }
        return sent;
    }

    private static long windowMs(final Message logon) throws FieldNotFound, Refused {
        if (!logon.getHeader().isSetField(Tags.RECV_WINDOW)) {
            return DEFAULT_WINDOW_MS;
        }
        final String text = logon.getHeader().getString(Tags.RECV_WINDOW);
        if (!text.matches("[0-9]{1,5}(\\.[0-9]{1,3})?")) {
            throw new Refused("RecvWindow (25000) must be 0 to " + MAX_WINDOW_MS + " ms");
        }
        return Math.min(MAX_WINDOW_MS, (long) Double.parseDouble(text));
    }

    /** Accepts either form of HMAC key: some clients use the secret's hex text, others its 32 decoded bytes. */
    private static boolean isSigned(final byte[] signature, final byte[] signed, final byte[] secret) {
        return MessageDigest.isEqual(Hmac.of(secret, signed), signature)
                | MessageDigest.isEqual(Hmac.of(ApiSecrets.asText(secret), signed), signature);
    }

    private static byte[] signed(final Message logon) throws FieldNotFound {
        final Message.Header header = logon.getHeader();
        return String.join(
                        "\u0001",
                        "A",
                        header.getString(SenderCompID.FIELD),
                        header.getString(TargetCompID.FIELD),
                        header.getString(MsgSeqNum.FIELD),
                        header.getString(SendingTime.FIELD))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private static byte[] signature(final String text) {
        try {
            return text.length() == HEX_LENGTH
                    ? HexFormat.of().parseHex(text)
                    : Base64.getDecoder().decode(text);
        } catch (final IllegalArgumentException ex) {
            return new byte[0];
        }
    }
}
