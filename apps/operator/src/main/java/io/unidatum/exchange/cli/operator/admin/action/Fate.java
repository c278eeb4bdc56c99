package io.unidatum.exchange.cli.operator.admin.action;

/**
 * What a restore does with the changes that an action has made since the backup. The section "Lost changes" of
 * {@code backup.md} has the details.
 */
public enum Fate {
    /** The recovery repeats what the action has restricted or taken away. What it has granted is reported, or lost. */
    APPLIED_AGAIN,
    /** The recovery prints the command that repeats the change, and an operator decides whether to run it. */
    REPORTED,
    /** The change is neither repeated nor reported. */
    LOST,
    /** The action changes nothing that a restore could lose. */
    UNAFFECTED
}
