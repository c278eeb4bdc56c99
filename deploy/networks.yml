# What an exchange with networks such as Bitcoin and Ethereum has besides: deploy/exchange adds this file where
# NETWORKS_FILE is set. docs/operators/containers.md says what to prepare.

x-reader: &reader
  environment:
    NETWORKS_FILE: /networks.json
  volumes:
    - {type: bind, source: "${NETWORKS_FILE}", target: /networks.json, read_only: true}

services:
  decoin-ledger: *reader
  decoin-ledger-2: *reader
  vault: *reader
  # For 'reconcile' and 'test-network'.
  operator: *reader
  secrets:
    volumes: ["vault-secrets:/secrets/vault"]
