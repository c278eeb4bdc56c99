// The first screen: what is wrong, what waits, how business is, and how the last day went.

import { h } from '../dom.js';
import { lines } from '../status/chart.js';
import { duration, figure, moment } from '../status/words.js';
import { offerCommand } from './actions.js';
import { business } from './business.js';
import { live } from './live.js';
import { ageOf, button, capital, copyable, facts, hint, label, section, table } from './table.js';
import { approvals, checks } from './waiting.js';

const STEP_MS = 300_000;
const STEPS = 288;
const LATE_MS = 3_000;

function alert({ name, summary, advice, command, severity }, at) {
  const action = command && offerCommand(command);
  return h('li', {}, h('div', {}, h('strong', {}, label(severity === 'page' ? 'act now' : 'can wait'), ' ', summary), hint(advice.startsWith('exchange ') ? advice : capital(advice)),
    command && !action ? hint(command.startsWith('exchange ') ? 'Run: ' : 'Run on its host: ', copyable(command)) : null),
  h('div', { class: 'buttons' }, action ? button({ ...action, id: `mend-${at}` }, 'small') : null,
    h('a', { class: 'button small', id: `runbook-${at}`, href: `docs/runbook#${name}`, target: '_blank', 'aria-label': `Runbook: ${name}` }, 'Runbook')));
}

const lagOf = (ms) => (ms === null ? null : ms < LATE_MS ? (ms > 0 ? `${duration(ms)} behind` : 'up to date') : label(`${duration(ms)} behind`, 'warn'));

const stage = ({ name, well, detail, lag, impaired }) => h('li', { class: !well ? 'stop' : lag >= LATE_MS || impaired.length > 0 ? 'warn' : 'good' },
  h('strong', {}, name), h('span', {}, well ? detail : `Problem: ${detail}`), well && lagOf(lag),
  ...impaired.map((process) => h('span', {}, `${process.name}: ${process.status}`)));

const inMs = (value) => (/\d/.test(value) ? `${value} ms` : value);

const path = ({ orders, trades, median, slowest, stages }) => [
  facts('figures', [['Orders per second', orders], ['Trades per second', trades], ['Latency, median', inMs(median)], ['Latency, 99 %', inMs(slowest)]]),
  h('ol', { class: 'stages' }, ...stages.map(stage))];

const processes = ({ processes: rows, lags, conditions }) => table('Processes', ['Process', 'State', 'Role', 'Lag', '#Last event', '#Elections', '#Memory, MiB', '#CPU, %', '#Disk, MiB'],
  rows.map((row, at) => [row.name, [label(conditions[at].status), conditions[at].problem && hint(conditions[at].problem)],
    row.role, lagOf(lags[at]), row.sequence, row.elections, row.memory, row.cpu, row.disk]));

function lastDay({ 'last-day': rows }) {
  const end = Math.floor(Date.now() / STEP_MS);
  const timeAt = (at) => (end - (STEPS - 1 - at)) * STEP_MS;
  const known = new Map(rows.map((row) => [row.time, row]));
  const chart = (name, columns, say, top) => {
    const series = columns.map((column) => Array.from({ length: STEPS }, (_, at) => known.get(timeAt(at))?.[column] ?? null).map((value) => value && Number(value)));
    const sayAt = (at) => (series[0][at] === null ? '–' : series.map((values) => say(values[at])).join(' / '));
    const last = series[0].findLastIndex((value) => value !== null);
    return lines({ name, series, top, head: facts('figures', [[name, last >= STEPS - 2 ? sayAt(last) : '–']]), textAt: (at) => `${moment(timeAt(at))}: ${sayAt(at)}`,
      summary: last < 0 ? 'no data' : `peak ${say(Math.max(...series.flat()))}`, from: '−24 h', to: 'now' });
  };
  return rows.length === 0 ? hint('The gateways have not recorded a minute yet.') : h('div', { class: 'charts' },
    chart('Orders and cancels', ['orders'], (value) => `${figure(value, value < 10 ? 2 : 0)}/s`), chart('Latency, median / 99 %', ['median', 'slowest'], duration),
    chart('Lag of the ledger', ['lag'], duration), chart('Fullest disk', ['disk'], (value) => `${figure(value)} %`, 100));
}

const unpaid = (rows) => rows.length > 0 && hint(h('a', { href: '#money' }, rows.length === 1 ? '1 open withdrawal' : `${rows.length} open withdrawals`),
  `, the oldest requested ${ageOf(Math.min(...rows.map(({ requested }) => requested)))}.`);

export const overview = () => [
  h('div', { class: 'columns' },
    section(['Alerts', h('a', { href: 'docs/runbook', target: '_blank' }, 'Runbook')], live('overview', ({ alarms: { alarms, source } }) => [
      alarms.length > 0 ? h('ul', { class: 'entries' }, ...alarms.toSorted((one, other) => one.severity.localeCompare(other.severity)).map(alert)) : h('p', {}, 'No alerts.'),
      hint(`From ${source}.`)])),
    section('Waiting for a decision', h('div', { class: 'waiting' }, approvals(), checks(), h('p', { class: 'nothing' }, 'Nothing waits.')), live('withdrawals', unpaid))),
  business(),
  section('Last 24 hours', live('last-day', lastDay, 60_000)),
  section('Now', live('overview', path)),
  section('Processes', live('overview', processes)),
];

/** For the header, so that an alert is seen from every view. */
export const alertCount = () => live('overview', ({ alarms: { alarms } }) => h('a', { href: '#overview', id: 'alert-count',
  class: `label ${alarms.length === 0 ? 'good' : alarms.some(({ severity }) => severity === 'page') ? 'stop' : 'warn'}` },
alarms.length === 1 ? '1 alert' : `${alarms.length || 'No'} alerts`), 5_000);
