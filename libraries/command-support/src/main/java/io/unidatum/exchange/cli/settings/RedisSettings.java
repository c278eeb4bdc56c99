package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.RedisAddress;
import io.unidatum.exchange.runtime.settings.EndpointList;
import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.TextForm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Redis connection settings. Read-only after parsing. */
public final class RedisSettings extends SettingGroup {
    private static final String NONE = "none";

    @Setting(
            name = "REDIS_HOST",
            label = "HOST",
            form = TextForm.HOST,
            text = "Redis host. If set, `run` uses this server instead of starting one. `none`: no Redis")
    public String host = "127.0.0.1";

    @Setting(name = "REDIS_PORT", text = "Redis port")
    public int port = 6_379;

    @Setting(
            name = "REDIS_USER",
            label = "NAME",
            form = TextForm.WORD,
            text = "ACL user to log in to Redis as; not set: its default user")
    public String user;

    @Setting(
            name = "REDIS_PASSWORD",
            text = "Redis password, if there is one. `run` creates a random one for its own server")
    public Secret password;

    @Setting(name = "REDIS_PASSWORD_FILE", text = "File with the password, read if REDIS_PASSWORD is not set")
    public Path passwordFile = Path.of("DATA_DIR/secrets/redis.password");

    @Setting(
            name = "REDIS_SENTINELS",
            label = "HOST:PORT,...",
            text = "Redis Sentinels to ask for the master, instead of REDIS_HOST and REDIS_PORT. If set, `run` starts "
                    + "no Redis")
    private EndpointList sentinels;

    @Setting(name = "REDIS_SENTINEL_MASTER", label = "NAME", text = "Name by which the Sentinels know the master")
    private String sentinelMaster = "exchange";

    @Setting(
            name = "REDIS_SENTINEL_USER",
            label = "NAME",
            form = TextForm.WORD,
            text = "ACL user to log in to the Sentinels as; not set: their default user")
    private String sentinelUser;

    @Setting(name = "REDIS_SENTINEL_PASSWORD", text = "Password of the Sentinels themselves, if they require one")
    private Secret sentinelPassword;

    @Setting(
            name = "REDIS_SENTINEL_PASSWORD_FILE",
            text = "File with the Sentinels' password, read if REDIS_SENTINEL_PASSWORD is not set")
    private Path sentinelPasswordFile = Path.of("DATA_DIR/secrets/redis-sentinel.password");

    @Setting(
            name = "REDIS_TLS",
            text = "Whether Redis and its Sentinels use TLS; their certificates are verified. Always true with "
                    + "REDIS_CA_FILE")
    private boolean tls;

    @Setting(
            name = "REDIS_CA_FILE",
            text = "PEM file with the CA certificates to verify Redis' certificate with; default: those that Java "
                    + "trusts")
    private Path caFile;

    /**
     * Whether the exchange uses Redis.
     *
     * @throws UserError if the settings both name Sentinels and say that there is no Redis.
     */
    public boolean isOn() {
        if (NONE.equals(host) && sentinels != null) {
            throw new UserError("REDIS_HOST=none contradicts REDIS_SENTINELS: remove one of them");
        }
        return !NONE.equals(host);
    }

    /**
     * Returns the address of the Redis server or its Sentinels, with the logins and TLS options.
     *
     * @throws UserError if there is no Redis, or a user has no password.
     */
    public RedisAddress address(final DataSettings data) {
        if (!isOn()) {
            throw new UserError("this exchange has no Redis: REDIS_HOST is none");
        }
        return new RedisAddress(
                sentinels == null ? List.of(host + ":" + port) : sentinels.all(),
                sentinels == null ? "" : sentinelMaster,
                login("REDIS", user, password(data)),
                sentinels == null ? RedisAddress.Login.NONE : sentinelLogin(data),
                tls || caFile != null,
                data.resolveOrEmpty(caFile));
    }

    /** Returns the {@link #address}, or null if there is no Redis. */
    public RedisAddress addressOrNull(final DataSettings data) {
        return isOn() ? address(data) : null;
    }

    /** Returns the password from the setting or its file, or an empty string if there is none. */
    public String password(final DataSettings data) {
        return data.secret(password, passwordFile, "REDIS_PASSWORD_FILE").orElse("");
    }

    /** Returns the file from which the Sentinels' password is read, if it is used and exists. */
    public Optional<Path> sentinelPasswordFile(final DataSettings data) {
        return Optional.of(data.resolve(sentinelPasswordFile))
                .filter(file -> sentinels != null && sentinelPassword == null && Files.exists(file));
    }

    private RedisAddress.Login sentinelLogin(final DataSettings data) {
        final Optional<String> secret =
                data.secret(sentinelPassword, sentinelPasswordFile, "REDIS_SENTINEL_PASSWORD_FILE");
        return login("REDIS_SENTINEL", sentinelUser, secret.orElse(""));
    }

    /** Without a password, the client would silently act as the default user. */
    private static RedisAddress.Login login(final String prefix, final String user, final String password) {
        if (user != null && password.isEmpty()) {
            throw new UserError(prefix + "_USER needs a password: put it into the file " + prefix + "_PASSWORD_FILE");
        }
        return new RedisAddress.Login(user == null ? "" : user, password);
    }
}
