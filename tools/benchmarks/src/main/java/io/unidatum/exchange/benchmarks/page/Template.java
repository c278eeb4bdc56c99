package io.unidatum.exchange.benchmarks.page;

import io.unidatum.exchange.benchmarks.Spread;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fills the placeholders of a Markdown template with the results of a run.
 *
 * <pre>
 * {{NAME}}               a figure: the median of its rounds, to three significant digits
 * {{NAME / 1000}}        the same in a larger unit
 * {{NAME * 0.0864}}      the same, multiplied
 * {{NAME budget 0.02}}   the same, multiplied and rounded up to a whole number with one significant digit
 * {{NAME at-least 100}}  whether the figure meets a goal; likewise "below"
 * {{NAME range}}         the figure, followed by NAME_min and NAME_max
 * {{NAME ratio}}         the same for a comparison, if the NAME_rounds rounds show a difference
 * {{NAME text}}          a fact, such as the JDK
 * </pre>
 */
final class Template {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(.*?)}}");
    private static final MathContext PRECISION = new MathContext(3);
    private static final MathContext BUDGET_PRECISION = new MathContext(1, RoundingMode.CEILING);

    private final Results results;
    private final Set<String> problems = new LinkedHashSet<>();

    private Template(final Results results) {
        this.results = results;
    }

    /**
     * Returns the filled template.
     *
     * @throws IllegalArgumentException if placeholders cannot be filled; the message names them all.
     */
    static String render(final String text, final Results results) {
        final Template template = new Template(results);
        final String filled = PLACEHOLDER
                .matcher(text)
                .replaceAll(placeholder -> Matcher.quoteReplacement(template.fill(placeholder.group(1))));
        if (!template.problems.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", template.problems));
        }
        return filled;
    }

    private String fill(final String placeholder) {
        final String[] words = placeholder.split(" ", 3);
        try {
            return evaluate(words[0], words.length > 1 ? words[1] : "", words.length > 2 ? words[2] : "");
        } catch (final IllegalArgumentException ex) {
            problems.add("{{" + placeholder + "}}: " + ex.getMessage());
            return "";
        }
    }

    private String evaluate(final String name, final String operator, final String operand) {
        return switch (operator) {
            case "" -> format(median(name));
            case "/" -> format(median(name) / Double.parseDouble(operand));
            case "*" -> format(median(name) * Double.parseDouble(operand));
            case "budget" -> budget(median(name) * Double.parseDouble(operand));
            case "at-least" -> verdict(median(name) >= Double.parseDouble(operand));
            case "below" -> verdict(median(name) < Double.parseDouble(operand));
            case "range" -> range(median(name), median(name + "_min"), median(name + "_max"));
            case "ratio" -> ratio(name);
            case "text" -> fact(name);
            default -> throw new IllegalArgumentException("unknown operator " + operator);
        };
    }

    private double median(final String name) {
        final List<Double> rounds = results.rounds(name);
        final Spread spread = new Spread(rounds.size());
        rounds.forEach(spread::add);
        return spread.median();
    }

    private String fact(final String name) {
        if (results.fact(name).isEmpty()) {
            throw new IllegalArgumentException("the run has no fact " + name);
        }
        return String.join(" and ", results.fact(name));
    }

    /** Shows a ratio only if every round agrees on its direction. A single round says nothing about the noise. */
    private String ratio(final String name) {
        if (median(name + "_rounds") < 2) {
            return "unknown: one round";
        }
        final double min = median(name + "_min");
        final double max = median(name + "_max");
        return min <= 1 && max >= 1 ? "no measurable difference" : range(median(name), min, max);
    }

    private static String budget(final double value) {
        return format(
                BigDecimal.valueOf(Math.ceil(value)).round(BUDGET_PRECISION).doubleValue());
    }

    private static String range(final double median, final double min, final double max) {
        return format(median) + " (" + format(min) + " to " + format(max) + ")";
    }

    private static String verdict(final boolean isMet) {
        return isMet ? "met" : "**missed**";
    }

    private static String format(final double value) {
        final BigDecimal rounded = BigDecimal.valueOf(value).round(PRECISION).stripTrailingZeros();
        return String.format(Locale.ROOT, "%,." + Math.max(0, rounded.scale()) + "f", rounded);
    }
}
