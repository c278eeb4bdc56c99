package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.runtime.settings.Rates;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts a rate, given in parts per million or as a percentage, into parts per million. */
public final class RateConverter implements ITypeConverter<Integer> {
    @Override
    public Integer convert(final String text) {
        try {
            return Rates.ppm(text);
        } catch (final IllegalArgumentException ex) {
            throw new TypeConversionException(ex.getMessage());
        }
    }
}
