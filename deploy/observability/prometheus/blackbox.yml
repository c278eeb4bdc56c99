# The blackbox exporter reads the certificate that a port serves, so it also notices a renewal that was never loaded.
modules:
  tls:
    prober: tcp
    timeout: 3s
    tcp:
      preferred_ip_protocol: ip4
      tls: true
      # The probe sends no data, and must also report on certificates that are internal or have expired.
      tls_config: {insecure_skip_verify: true}
