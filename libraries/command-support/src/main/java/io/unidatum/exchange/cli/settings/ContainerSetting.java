package io.unidatum.exchange.cli.settings;

import java.util.List;

/** A setting that only the Compose file and its scripts read. */
public record ContainerSetting(String name, String defaultText, String description) {
    /** All container settings, in documentation order. */
    public static final List<ContainerSetting> ALL = List.of(
            of(
                    "COMPOSE_PROJECT_NAME",
                    "",
                    "Prefix of containers, networks and volumes; default: the name of this folder"),
            of("OWN_COMPOSE_FILES", "", "Compose files of your own, separated by colons, for what these settings lack"),
            of("JVM_PROFILE", "small", "JVM options of the processes: small or server; `prod`: server"),
            of("EXCHANGE_JAVA_OPTS", "", "Additional JVM options, which take precedence"),
            of("LOG_LINES", "1000", "How many earlier lines `logs` shows of each container"),
            of(
                    "EXCHANGE_IMAGE",
                    "exchange:latest",
                    "Image of the exchange's own processes; a name with a slash is pulled if it is missing, not built"),
            of("POSTGRES_IMAGE", "postgres:15-bookworm", "Image of PostgreSQL"),
            of(
                    "POSTGRES_DATA",
                    "/var/lib/postgresql/data",
                    "Where that image keeps its data; /var/lib/postgresql from PostgreSQL 18"),
            of("REDIS_IMAGE", "redis:7.2-bookworm", "Image of Redis and its Sentinels"),
            of("HAPROXY_IMAGE", "haproxy:3.2-trixie", "Image of the load balancer"),
            of(
                    "INNER_NETWORK",
                    "172.30.80",
                    "First three numbers of the internal network's addresses; change them if that network is "
                            + "in use"),
            of(
                    "PUBLIC_HOST",
                    "127.0.0.1",
                    "Address of this machine on which REST_PORT, WS_PORT, BINARY_PORT and the FIX ports are open; "
                            + "`prod`: 0.0.0.0"),
            of("FIX_MARKET_DATA_PORT", "8201", "Port of this machine for market data over FIX"),
            of("FIX_DROP_COPY_PORT", "8202", "Port of this machine for drop copies over FIX"),
            of(
                    "PUBLIC_TLS_FILE",
                    "./deploy/public.pem",
                    "`prod`: PEM file with certificate chain and private key for these ports"),
            of(
                    "CONNECTIONS_PER_ADDRESS",
                    "1000",
                    "Maximum open connections from one address; clients behind one router share it"),
            of(
                    "BALANCER_MAX_CONNECTIONS",
                    "16000",
                    "Maximum connections of the load balancer; keep it above the gateways' limits; `prod`: 80000"),
            of("BALANCER_MEMORY", "1280m", "Memory limit of the load balancer; `prod`: 6g"),
            of(
                    "ALERTMANAGER_FOLDER",
                    "./deploy/observability/alertmanager",
                    "Folder with alertmanager.yml: keep a copy with your receivers outside the repository"),
            of("AWS_ACCESS_KEY_ID", "", "Key for a BACKUP_REPOSITORY in an S3 store"),
            of("AWS_SECRET_ACCESS_KEY", "", "Secret of that key"),
            of("PIDS_LIMIT", "4096", "Maximum processes and threads of each container"),
            of("NODE_MEMORY", "3g", "Memory limit of a cluster node, shared memory included; `prod`: 10g"),
            of("NODE_CPUS", "2", "CPU limit of a cluster node; at most what the machine has"),
            of("NODE_SHM_SIZE", "1g", "Shared memory of a cluster node, for Aeron"),
            of("GATEWAY_MEMORY", "1536m", "Memory limit of a gateway; `prod`: 4g, also for market data and ledger"),
            of("GATEWAY_CPUS", "2", "CPU limit of a gateway"),
            of("GATEWAY_SHM_SIZE", "512m", "Shared memory of a gateway, for Aeron"),
            of("ADAPTER_MEMORY", "1g", "Memory limit of a market data publisher or ledger adapter"),
            of("ADAPTER_CPUS", "2", "CPU limit of a market data publisher or ledger adapter"),
            of("ADAPTER_SHM_SIZE", "512m", "Shared memory of a market data publisher or ledger adapter, for Aeron"),
            of("POSTGRES_MEMORY", "1g", "Memory limit of each PostgreSQL; `prod`: 4g"),
            of("POSTGRES_CPUS", "2", "CPU limit of each PostgreSQL"),
            of("POSTGRES_SHM_SIZE", "256m", "Shared memory of each PostgreSQL besides shared_buffers"),
            of(
                    "POSTGRES_SHARED_BUFFERS",
                    "128MB",
                    "PostgreSQL's shared_buffers: a quarter of POSTGRES_MEMORY; `prod`: 1GB"),
            of(
                    "POSTGRES_MAX_LOCKS",
                    "1024",
                    "PostgreSQL's max_locks_per_transaction, which must grow with the ledger's partitions"),
            of("POSTGRES_MAX_WAL_SIZE", "1GB", "PostgreSQL's max_wal_size; `prod`: 8GB"),
            of(
                    "POSTGRES_MAX_SLOT_WAL",
                    "4GB",
                    "WAL that the primary keeps for a disconnected standby; one further behind starts from "
                            + "a new copy; `prod`: 16GB"),
            of("REDIS_MEMORY", "512m", "Memory limit of each Redis"),
            of("REDIS_MAXMEMORY", "256mb", "Redis' maxmemory"));

    private static ContainerSetting of(final String name, final String defaultText, final String description) {
        return new ContainerSetting(name, defaultText, description);
    }
}
