-- The history of GET /api/v1/status. A minute counts once every gateway has had time to write it.
WITH span AS (
  SELECT greatest(min(minute), date_trunc('day', now()) - interval '89 days') AS since,
    least(max(minute) + interval '1 minute', date_trunc('minute', now() - interval '5 seconds')) AS until
  FROM status_minutes HAVING min(minute) < date_trunc('minute', now() - interval '5 seconds')
), services (service, measured_since, unmeasured_minutes) AS (
  SELECT 'trading', since, 0 FROM span
  UNION ALL SELECT 'market_data', first,
    (SELECT count(*) FROM status_minutes WHERE market_data IS NULL AND minute > first AND minute < until)
  FROM span, LATERAL (
    SELECT min(minute) AS first FROM status_minutes WHERE market_data IS NOT NULL AND minute >= since) market_data
  WHERE first < until
  UNION ALL SELECT 'funds', since, 0 FROM span
  UNION ALL SELECT 'log_in', greatest(first, since), 0
  FROM span, (SELECT min(minute) AS first FROM status_minutes WHERE log_in IS NOT NULL) log_in WHERE first < until
), down AS (
  SELECT minute, service, bit_count(bits) AS seconds,
    minute + (position(B'1' IN bits) - 1) * interval '1 second' AS began,
    minute + length(rtrim(bits::text, '0')) * interval '1 second' AS ended,
    -- The same for minutes in a row.
    minute - row_number() OVER (PARTITION BY service ORDER BY minute) * interval '1 minute' AS run
  FROM status_minutes,
    LATERAL (VALUES ('trading', trading), ('market_data', market_data), ('funds', funds), ('log_in', log_in))
      AS part (service, bits)
  WHERE ((trading | funds) <> 0::bit(60) OR market_data <> 0::bit(60) OR log_in <> 0::bit(60))
    AND bits <> 0::bit(60) AND minute >= (SELECT since FROM span) AND minute < (SELECT until FROM span)
), daily AS (
  SELECT minute::date AS day, service, sum(seconds) AS seconds FROM down GROUP BY 1, 2
), outages AS (
  -- Shorter ones, such as an election, count against uptime but are no incident.
  SELECT service, min(minute) AS minute, min(began) AS began, max(ended) AS ended, sum(seconds) AS seconds
  FROM down GROUP BY service, run HAVING sum(seconds) >= 10
), incidents AS (
  SELECT minute, min(began) AS began, max(ended) AS ended, json_object_agg(service, seconds) AS seconds
  FROM outages GROUP BY minute ORDER BY minute DESC LIMIT 200
), leader_changes AS (
  -- The first term that was recorded followed no known one.
  SELECT * FROM status_leaders
  WHERE seen_at > (SELECT min(seen_at) FROM status_leaders) AND seen_at >= date_trunc('day', now()) - interval '89 days'
  ORDER BY seen_at DESC, term DESC LIMIT 200
), notes AS (
  SELECT note_id, written_at, (SELECT minute FROM incidents WHERE minute = incident) AS incident,
    json_build_object('id', note_id::text, 'time', utc_text(written_at), 'text', text) AS note
  FROM status_notes WHERE written_at > now() - interval '91 days' ORDER BY note_id DESC LIMIT 500
)
SELECT json_build_object(
  'since', (SELECT utc_text(since) FROM span),
  'until', (SELECT utc_text(until) FROM span),
  'market_data_since', (SELECT utc_text(measured_since) FROM services WHERE service = 'market_data'),
  'log_in_since', (SELECT utc_text(measured_since) FROM services WHERE service = 'log_in'),
  'uptime_percent', (
    SELECT json_object_agg(service, trim_scale(trunc(100 - 100 *
      (SELECT coalesce(sum(seconds), 0) FROM daily WHERE daily.service = services.service)
      / (extract(epoch FROM until - measured_since) - 60 * unmeasured_minutes), 3)))
    FROM services, span WHERE until > since),
  'days', (
    SELECT coalesce(json_agg(json_build_object(
      'day', start::date,
      'measured_seconds', extract(epoch FROM least(start + interval '1 day', until) - greatest(start, since))::integer,
      'down_seconds', (SELECT coalesce(json_object_agg(service, seconds), '{}') FROM daily WHERE day = start::date),
      'median_ms', latency_ms(latencies, 0.5),
      'p99_ms', latency_ms(latencies, 0.99)) ORDER BY start), '[]')
    FROM span, generate_series(date_trunc('day', since), until - interval '1 second', interval '1 day') AS start
    LEFT JOIN status_days ON status_days.day = start::date),
  'incidents', (
    SELECT coalesce(json_agg(json_build_object(
      'id', utc_text(minute),
      'began', utc_text(began),
      'ended', utc_text(nullif(ended, until)),
      'down_seconds', seconds,
      'notes', (SELECT coalesce(json_agg(note ORDER BY note_id DESC), '[]') FROM notes WHERE incident = minute))
      ORDER BY minute DESC), '[]')
    FROM incidents, span),
  'leader_changes', (
    SELECT coalesce(json_agg(json_build_object('time', utc_text(seen_at), 'term', term, 'leader', leader)
      ORDER BY seen_at DESC, term DESC), '[]')
    FROM leader_changes),
  'announcements', (
    SELECT coalesce(json_agg(note ORDER BY note_id DESC), '[]') FROM notes
    WHERE incident IS NULL AND written_at > now() - interval '14 days'))
