package io.unidatum.exchange.engine.base;

/** The bits of ApiPermissions. */
public final class Permissions {
    public static final int READ = 1;
    public static final int TRADE = 1 << 1;
    public static final int WITHDRAW = 1 << 2;
    public static final int KNOWN = READ | TRADE | WITHDRAW;

    private Permissions() {}
}
