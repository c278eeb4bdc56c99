package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.RejectCode;

/** Human-readable texts for Reject messages, at most 64 characters each. Stateless. */
final class RejectTexts {
    /** Sent with {@link RejectCode#COMMAND_NOT_ALLOWED}; clients recognise it by its first word. */
    static final String ORDER_TOO_SMALL = "ORDER_TOO_SMALL: worth less than min_notional";

    private RejectTexts() {}

    /** Sent with {@link RejectCode#OVERLOADED}; clients recognise the reason by the first word. */
    static String ofCapacity(final RejectReason reason) {
        return reason + ": the exchange has no room for more";
    }

    /** Returns the text for a rejected query, whose limits and failures differ from those of a command. */
    static String ofQuery(final RejectCode code) {
        return switch (code) {
            case WINDOW_FULL -> BinaryQueries.MAX_IN_FLIGHT + " queries are in flight: wait for their results";
            case UNAVAILABLE -> "the state cannot be read here now: ask again";
            default -> of(code);
        };
    }

    /** Returns the unique text of a reject code. */
    static String of(final RejectCode code) {
        return switch (code) {
            case BAD_FRAME -> "the length in the framing header is out of range";
            case BAD_ENCODING -> "the encoding type in the framing header is not 0xEB50";
            case BAD_MESSAGE -> "clients cannot send this message, or its length is wrong";
            case NOT_LOGGED_ON -> "log on first, and wait for LogonAccepted";
            case LOGON_TIMEOUT -> "no Logon in time";
            case INVALID_CREDENTIALS -> "check the API key, its secret and the networks it allows";
            case NOT_PERMITTED -> "the API key lacks a permission that this Logon needs";
            case TOO_MANY_SESSIONS -> "no more sessions for this account or at this gateway";
            case CONNECTION_REFUSED -> "the logical connection could not be opened";
            case INVALID_LOGON -> "a field of Logon is out of range";
            case UNAVAILABLE_YET -> "no connection to the cluster yet: try again";
            case COMMAND_NOT_ALLOWED -> "this port does not accept this command";
            case INVALID_REQUEST_ID -> "requestId must not be zero; epoch and number must be above 0";
            case INVALID_VALID_UNTIL -> "validUntil must be above 0";
            case WINDOW_FULL -> "maxInFlight commands are in flight: wait for outcomes";
            case RATE_LIMITED -> "too many commands in this second: slow down";
            case TRADE_NOT_PERMITTED -> "the API key may not trade";
            case READ_NOT_PERMITTED -> "the API key may not read";
            case UNAVAILABLE -> "not sent: the cluster has no leader";
            case OVERLOADED -> "not sent: too much is in flight to the cluster";
            case IN_DOUBT -> "sent, but not answered in time: send it again to find out";
            case MALFORMED_BATCH -> "the batch's count, or a command in it, is wrong";
            case NULL_VAL, SBE_UNKNOWN -> throw new IllegalArgumentException(code + " rejects nothing");
        };
    }
}
