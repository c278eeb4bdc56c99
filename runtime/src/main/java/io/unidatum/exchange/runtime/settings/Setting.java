package io.unidatum.exchange.runtime.settings;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a field as a setting, all there is to say about it: the field's type says how its text is read, its first
 * value is the default, null for none.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Setting {
    /** The variable's name; the option {@code --rest-port} is the setting {@code REST_PORT}. */
    String name();

    /** What the setting does, in one line. */
    String text();

    /** Milliseconds in a field that counts nanoseconds. */
    long MS_IN_NS = 1_000_000;

    /** Seconds in a field that counts nanoseconds. */
    long S_IN_NS = 1_000 * MS_IN_NS;

    /** Megabytes in a field that counts bytes. */
    long MB_IN_BYTES = 1024 * 1024;

    /** What the setting's number is multiplied by for the field, whose unit is another one. */
    long scale() default 1;

    /** Stands for the value in help; empty: what follows from type and name, as with {@code _MS}. */
    String label() default "";

    /** What a number or a type of its own may be, in words that continue "must be ..."; a number's range is added. */
    String allowed() default "";

    long min() default 1;

    /** The largest number; 0: 65,535 for ports, else ten million. */
    long max() default 0;

    /** The form of a text that is not one of {@link #words}. */
    TextForm form() default TextForm.NAME;

    /** What a text may be, if that is one of a few words; what may stand in place of a URL. */
    String[] words() default {};
}
