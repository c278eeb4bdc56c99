# Archives PostgreSQL's WAL with pgBackRest. deploy/exchange adds this file where BACKUP_FOLDER is set, unless
# BACKUP_POSTGRES names another method.

services:
  postgres:
    image: &image ${EXCHANGE_IMAGE:-exchange:latest}-postgres
    build:
      context: deploy/image
      dockerfile: postgres.Dockerfile
      args: {BASE: "${POSTGRES_IMAGE:-postgres:15-bookworm}"}
    depends_on:
      # The repository stops later, and so receives the last segment.
      backup-repository: {condition: service_started}
    environment:
      ARCHIVE_WAL: "true"
  postgres-standby:
    image: *image
  backups:
    environment:
      BACKUP_POSTGRES: pgbackrest
      BACKUP_PGBACKREST_FILE: /data/secrets/pgbackrest/repository/pgbackrest.conf
  secrets:
    volumes: ["./deploy/pgbackrest:/pgbackrest:ro"]
