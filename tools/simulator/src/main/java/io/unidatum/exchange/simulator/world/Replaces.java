package io.unidatum.exchange.simulator.world;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Simulated code calls this static method instead of the given class's method of the same name and signature. For an
 * instance method, the receiver is the first parameter.
 */
@Target(ElementType.METHOD)
@interface Replaces {
    Class<?> value() default void.class;

    /** The name of the class, used instead of {@code value} if the class is not public. */
    String hidden() default "";
}
