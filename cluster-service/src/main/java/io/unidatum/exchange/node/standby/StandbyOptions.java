package io.unidatum.exchange.node.standby;

import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.settings.EndpointList;
import io.unidatum.exchange.runtime.settings.Setting;
import java.time.Duration;
import java.util.List;
import org.agrona.concurrent.NanoClock;

/** The settings that a {@link Standby} needs in addition to those of its node. */
public final class StandbyOptions {
    /** The members of the first site. */
    public List<MemberEndpoints> firstSite;

    /** The secret that authenticates promotion requests. */
    public String secret;

    /** The clock used to measure the age of the last lease granted. */
    public NanoClock leaseClock = System::nanoTime;

    @Setting(
            name = "STANDBY_POSTGRES",
            text = "PostgreSQL servers of the first site, which this site's replica follows through a standby")
    public EndpointList postgres;

    @Setting(
            name = "STANDBY_POSTGRES_PORT",
            text = "Port on 127.0.0.1 at which the replica reaches the first of STANDBY_POSTGRES that answers")
    public int postgresPort = 5_440;

    /** The interval between checks for a new snapshot. */
    public Duration snapshotInterval = Duration.ofSeconds(5);
}
