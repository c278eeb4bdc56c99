package io.unidatum.exchange.runtime.settings;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Gives reflective access to the metadata and value of one {@link Setting} field of an object. */
public final class SettingField {
    private static final long MAX_PORT = 65_535;
    private static final long MAX_NUMBER = 10_000_000;

    /** Help placeholders for numeric settings, by name suffix. */
    private static final Map<String, String> LABELS =
            Map.of("PORT", "PORT", "MS", "MS", "S", "SECONDS", "MINUTES", "MINUTES", "HOURS", "HOURS", "MB", "MB");

    private static final Map<String, ChronoUnit> UNITS = Map.of(
            "MS", ChronoUnit.MILLIS, "S", ChronoUnit.SECONDS, "MINUTES", ChronoUnit.MINUTES, "HOURS", ChronoUnit.HOURS);

    private static final Map<Class<?>, String> TYPE_LABELS = Map.of(
            boolean.class,
            "BOOLEAN",
            Path.class,
            "PATH",
            URI.class,
            "URL",
            UrlList.class,
            "URL",
            EndpointList.class,
            "HOST:PORT");

    /** Default descriptions of the valid values, by field type. */
    private static final Map<Class<?>, String> ALLOWED = Map.of(
            boolean.class,
            "true or false",
            Path.class,
            "a path",
            URI.class,
            "an address such as http://HOST:PORT",
            UrlList.class,
            "an address such as http://HOST:PORT, or several, separated by commas",
            EndpointList.class,
            "HOST:PORT, or several, separated by commas",
            Secret.class,
            "a secret, not allowed as an option");

    private final Object owner;
    private final Field field;
    private final Setting setting;
    private final Class<?> type;
    private final String suffix;
    private final String defaultText;

    private SettingField(final Object owner, final Field field) {
        this.owner = owner;
        this.field = field;
        setting = field.getAnnotation(Setting.class);
        type = field.getType();
        suffix = name().substring(name().lastIndexOf('_') + 1);
        field.setAccessible(true);
        defaultText = text(get());
    }

    /** Returns an object's settings in declaration order. */
    public static List<SettingField> of(final Object owner) {
        final List<SettingField> fields = new ArrayList<>();
        for (final Field field : owner.getClass().getDeclaredFields()) {
            if (field.isAnnotationPresent(Setting.class)) {
                fields.add(new SettingField(owner, field));
            }
        }
        return fields;
    }

    /**
     * Validates an object's numeric settings, which code may have set directly. Port 0 (ephemeral) is allowed here.
     *
     * @throws IllegalArgumentException if a value is out of range; the message names the field.
     */
    public static void check(final Object owner) {
        for (final SettingField each : of(owner)) {
            if (each.isNumber()
                    && each.get() != null
                    && !(each.isPort() && each.get().equals(0))) {
                try {
                    each.number(each.text(each.get()));
                } catch (final IllegalArgumentException ex) {
                    throw new IllegalArgumentException(
                            each.field.getName() + ": " + each.get() + " must be " + each.allowed(), ex);
                }
            }
        }
    }

    public String name() {
        return setting.name();
    }

    /** A one-line description of the setting. */
    public String description() {
        return setting.text();
    }

    public Class<?> type() {
        return type;
    }

    /** Returns the default value as text, or null if the setting has no default. */
    public String defaultText() {
        return defaultText;
    }

    /** Returns the current value as text, or null if the setting has no value. */
    public String currentText() {
        return text(get());
    }

    /** Whether the value is one or more URLs, which may contain credentials. */
    public boolean isUrl() {
        return type == URI.class || type == UrlList.class;
    }

    /** Redacts possible secrets in a value, including a URL with a password that was given instead of a host. */
    public String printable(final String text) {
        if (type == Secret.class) {
            return new Secret(text).toString();
        }
        return isUrl() || text.matches("(?s)[^=]*:.*@.*") ? Secret.hideIn(text) : text;
    }

    /** The value's placeholder in help text. */
    public String label() {
        if (!setting.label().isEmpty()) {
            return setting.label();
        }
        return isNumber() ? LABELS.getOrDefault(suffix, "NUMBER") : TYPE_LABELS.getOrDefault(type, "TEXT");
    }

    /** Whether this is a boolean setting. */
    public boolean isSwitch() {
        return type == boolean.class;
    }

    private boolean isPort() {
        return suffix.equals("PORT");
    }

    private boolean isPpm() {
        return setting.label().equals("PPM");
    }

    private boolean isPercent() {
        return suffix.equals("PERCENT");
    }

    private boolean isNumber() {
        return type == int.class || type == long.class || type == Long.class || type == Duration.class;
    }

    private long max() {
        return setting.max() != 0 ? setting.max() : isPort() ? MAX_PORT : MAX_NUMBER;
    }

    /** Describes the valid values, completing the phrase "must be ...". */
    public String allowed() {
        if (isNumber()) {
            final String what =
                    !setting.allowed().isEmpty() ? setting.allowed() : isPort() ? "a port" : "a whole number";
            final String percentage =
                    isPpm() ? ", or a percentage such as 0.1%" : isPercent() ? ", with or without %" : "";
            return what + " from " + setting.min() + " to " + max() + percentage;
        }
        if (!setting.allowed().isEmpty()) {
            return setting.allowed();
        }
        if (type.isEnum()) {
            return String.join(
                    " or ",
                    Arrays.stream(type.getEnumConstants()).map(this::text).toList());
        }
        if (type == String.class) {
            return setting.words().length > 0
                    ? "one of " + String.join(", ", setting.words())
                    : setting.form().allowed();
        }
        return ALLOWED.get(type);
    }

    /**
     * Parses a value for this setting.
     *
     * @throws IllegalArgumentException if the text is invalid.
     */
    public Object parse(final String given) {
        final String text = given.strip();
        if (isNumber()) {
            return number(text);
        } else if (isSwitch()) {
            return parseBoolean(text.toLowerCase(Locale.ROOT));
        } else if (type == String.class) {
            return setting.words().length > 0
                    ? word(text.toLowerCase(Locale.ROOT))
                    : setting.form().parse(text);
        } else if (type == URI.class) {
            return Arrays.asList(setting.words()).contains(text) ? URI.create(text) : address(text);
        } else if (type == UrlList.class) {
            return new UrlList(Arrays.stream(text.split(" *, *", -1))
                    .map(SettingField::address)
                    .toList());
        } else if (type == Path.class) {
            return PathText.parse(text);
        }
        return type == Secret.class ? new Secret(text) : type.isEnum() ? constant(text) : parseCustom(text);
    }

    private Object number(final String text) {
        final long value = isPpm() ? Rates.ppm(text) : isPercent() ? Rates.wholePercent(text) : Long.parseLong(text);
        if (value < setting.min() || value > max()) {
            throw new IllegalArgumentException();
        }
        if (type == int.class) {
            return (int) value;
        }
        return type == Duration.class ? Duration.of(value, UNITS.get(suffix)) : (Object) (value * setting.scale());
    }

    private static boolean parseBoolean(final String word) {
        return switch (word) {
            case "true", "yes", "on", "1" -> true;
            case "false", "no", "off", "0" -> false;
            default -> throw new IllegalArgumentException();
        };
    }

    private String word(final String text) {
        if (!Arrays.asList(setting.words()).contains(text)) {
            throw new IllegalArgumentException();
        }
        return text;
    }

    private Object constant(final String text) {
        return Arrays.stream(type.getEnumConstants())
                .filter(constant -> text.equalsIgnoreCase(text(constant)))
                .findFirst()
                .orElseThrow(IllegalArgumentException::new);
    }

    private static URI address(final String text) {
        final URI uri = URI.create(text);
        if (uri.getHost() == null || !List.of("http", "https").contains(uri.getScheme())) {
            throw new IllegalArgumentException();
        }
        // Strip the credentials: no client sends them, and logs and health reports would expose them.
        return uri.getRawUserInfo() == null ? uri : URI.create(text.replaceFirst("//[^@]*@", "//"));
    }

    /** Parses a custom type by calling its static {@code of(String)} method. */
    private Object parseCustom(final String text) {
        try {
            return type.getMethod("of", String.class).invoke(null, text);
        } catch (final InvocationTargetException ex) {
            throw new IllegalArgumentException(ex.getCause());
        } catch (final ReflectiveOperationException ex) {
            throw new IllegalStateException(type + " cannot be a setting: it has no method of(String)", ex);
        }
    }

    private String text(final Object value) {
        if (value instanceof Duration time) {
            return Long.toString(time.dividedBy(UNITS.get(suffix).getDuration()));
        }
        if (value instanceof Long number) {
            return Long.toString(number / setting.scale());
        }
        return value instanceof Enum<?> constant
                ? constant.name().toLowerCase(Locale.ROOT)
                : value == null ? null : value.toString();
    }

    public Object get() {
        try {
            return field.get(owner);
        } catch (final IllegalAccessException ex) {
            throw new IllegalStateException(ex);
        }
    }

    /** Assigns a value returned by {@link #parse}. */
    public void set(final Object value) {
        try {
            field.set(owner, value);
        } catch (final IllegalAccessException ex) {
            throw new IllegalStateException(ex);
        }
    }
}
