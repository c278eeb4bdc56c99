package io.unidatum.exchange.gateway.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes a JSON syntax error and its location for API clients, without Jackson's configuration hints. */
final class JsonProblem {
    private static final Pattern NOT_A_NUMBER = Pattern.compile("Non-standard token '([^']*)'.*");
    private static final Pattern FOR_PROGRAMMERS =
            Pattern.compile(", from `[^`]*`|(: enable | \\(bound as | \\(start marker ).*", Pattern.DOTALL);

    private JsonProblem() {}

    static String describe(final JsonProcessingException failure) {
        final String where = where(failure);
        final Matcher notANumber = NOT_A_NUMBER.matcher(failure.getOriginalMessage());
        if (notANumber.matches()) {
            return where + notANumber.group(1) + " is not a number in JSON: give a number, or leave the field out";
        }
        return where + FOR_PROGRAMMERS.matcher(failure.getOriginalMessage()).replaceFirst("");
    }

    private static String where(final JsonProcessingException failure) {
        final String field = failure.getProcessor() instanceof JsonParser parser
                ? parser.getParsingContext().getCurrentName()
                : null;
        if (field != null) {
            return "at \"" + KnownNames.shown(field) + "\": ";
        }
        return failure.getLocation() == null
                ? ""
                : "at line " + failure.getLocation().getLineNr() + ", column "
                        + failure.getLocation().getColumnNr() + ": ";
    }
}
