# PostgreSQL with pgBackRest, which archives its WAL. Compose uses it where BACKUP_FOLDER is set.
ARG BASE=postgres:15-bookworm

FROM ${BASE}
# Both ends of a backup need the same version of pgBackRest, so this takes Debian's, as the exchange's image does.
RUN rm -f /etc/apt/sources.list.d/pgdg.* \
    && apt-get update \
    && apt-get install --yes --no-install-recommends pgbackrest \
    && rm -rf /var/lib/apt/lists/*
