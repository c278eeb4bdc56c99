// The public status page, from /api/v1/status alone.

import { h, write } from '../dom.js';
import { request } from '../request.js';
import { locale, t } from '../texts.js';
import { bars, lines } from './chart.js';
import { SERVICES, downtimeOf, duration, figure, moment, titleOf } from './words.js';

const PERIOD_MS = 15_000;
const TIMEOUT_MS = 10_000;
const DAYS = 90;
const DAY_MS = 86_400_000;
/** A day with less downtime is shown as a good one, and one with more than the second as a bad one. */
const NOTICEABLE_S = 10;
const SERIOUS_S = 1_800;
const OPTIONAL = ['market_data', 'log_in'];

const find = (id) => document.getElementById(id);
const dateOf = ({ day }) => new Date(day).toLocaleDateString(locale, { month: 'short', day: 'numeric', timeZone: 'UTC' });
const note = ({ time, text }) => h('p', { class: 'note' }, h('span', { dir: 'auto' }, text), h('time', { datetime: time }, moment(time)));

function lastDays(time, history) {
  const known = new Map(history?.days.map((day) => [day.day, day]));
  return Array.from({ length: DAYS }, (_, at) => new Date(Date.parse(time) - (DAYS - 1 - at) * DAY_MS).toISOString().slice(0, 10))
    .map((day) => known.get(day) ?? { day });
}

function service(key, state, days, uptime) {
  const downOf = (day) => day.down_seconds?.[key] ?? 0;
  const stateOf = (day) => (!day.measured_seconds ? 'none' : downOf(day) < NOTICEABLE_S ? 'good' : downOf(day) < SERIOUS_S ? 'warn' : 'stop');
  const textOf = (day) => (!day.measured_seconds ? t`not measured` : downOf(day) ? t`down for ${duration(downOf(day) * 1000)}` : t`no downtime`);
  return bars({ name: t`${SERVICES[key]} by day`, states: days.map(stateOf), textAt: (at) => `${dateOf(days[at])}: ${textOf(days[at])}`,
    head: h('div', { class: 'head' }, h('h3', {}, SERVICES[key]), h('span', { class: `label ${state === 'up' ? 'good' : 'stop'}` }, state === 'up' ? t`Working` : t`Down`)),
    summary: uptime === undefined ? '' : t`${figure(uptime, 3)} % uptime`, from: t`${DAYS} days ago`, to: t`Today` });
}

function latency(days) {
  const textOf = (day) => (day.median_ms ? t`half within ${duration(day.median_ms)}, 99 % within ${duration(day.p99_ms)}` : t`no orders`);
  const last = days.findLast((day) => day.median_ms);
  if (!last) {
    return h('p', { class: 'hint' }, t`No orders have been measured yet.`);
  }
  const key = (index, name, ms) => h('div', {}, h('dt', { class: `key-${index}` }, name), h('dd', {}, duration(ms)));
  const median = last === days.at(-1) ? t`Half of all orders today, within` : t`Half of all orders on ${dateOf(last)}, within`;
  return lines({ name: t`Latency of orders by day`, series: ['median_ms', 'p99_ms'].map((name) => days.map((day) => day[name] ?? null)),
    head: h('dl', { class: 'figures' }, key(0, median, last.median_ms), key(1, t`99 %, within`, last.p99_ms)),
    textAt: (at) => `${dateOf(days[at])}: ${textOf(days[at])}`, summary: t`Highest: ${duration(Math.max(...days.map((day) => day.p99_ms ?? 0)))}`, from: t`${DAYS} days ago`, to: t`Today` });
}

const incident = (each) => h('li', {},
  h('div', { class: 'head' }, h('h3', {}, titleOf(each)), h('span', { class: `label ${each.ended ? '' : 'stop'}` }, each.ended ? t`Resolved` : t`Ongoing`)),
  h('p', { class: 'hint' }, each.ended ? t`${moment(each.began)} to ${moment(each.ended)}` : t`Since ${moment(each.began)}`, ` · ${downtimeOf(each)}`), ...each.notes.map(note));

const leaderChange = ({ time, term, leader }) => h('li', {},
  h('div', { class: 'head' }, h('span', {}, t`Node ${leader} became the leader in term ${term}`), h('time', { class: 'hint', datetime: time }, moment(time))));

/** What has not changed stays, with its focus. */
function fill(id, ...children) {
  const fresh = h('div', {}, ...children);
  if (find(id).dataset.text !== fresh.textContent) {
    const focused = document.activeElement.id;
    find(id).dataset.text = fresh.textContent;
    find(id).replaceChildren(...fresh.children);
    find(focused)?.focus({ preventScroll: true });
  }
}

function headline(tone, text) {
  find('now').className = `banner ${tone}`;
  write(find('now'), text);
}

function draw({ time, services, history }) {
  const offered = Object.keys(SERVICES).filter((key) => key in services);
  const down = offered.filter((key) => services[key] !== 'up');
  headline(down.length === 0 ? 'good' : down.includes('trading') ? 'stop' : 'warn',
    down.length === 0 ? t`Everything is working` : titleOf({ down_seconds: Object.fromEntries(down.map((key) => [key, 0])) }));
  const days = lastDays(time, history);
  const incidents = history?.incidents ?? [];
  fill('announcements', ...(history?.announcements ?? []).map(note));
  // An optional service may have a shorter history than the others.
  const daysOf = (key) => (OPTIONAL.includes(key) ? days.map((each) => (each.day >= history?.[`${key}_since`]?.slice(0, 10) ? each : { day: each.day })) : days);
  fill('services', ...offered.map((key) => service(key, services[key], daysOf(key), history?.uptime_percent?.[key])));
  fill('latency', history ? latency(days) : h('p', { class: 'hint' }, t`The history is not available right now.`));
  fill('incidents', incidents.length > 0 ? h('ol', {}, ...incidents.map(incident))
    : h('p', { class: 'hint' }, !history ? t`The history is not available right now.` : history.since ? t`None since ${moment(history.since)}.` : t`Measuring has just begun.`));
  const changes = history?.leader_changes ?? [];
  fill('leaders', h('ol', {}, ...changes.map(leaderChange)));
  find('leader-changes').hidden = changes.length === 0;
  write(find('measured'), history?.until ? t`Measured until ${moment(history.until)}.` : '');
}

async function update() {
  try {
    draw(await request('/api/v1/status', { timeoutMs: TIMEOUT_MS }));
    document.body.classList.remove('old');
  } catch {
    headline('stop', t`The exchange cannot be reached from here. Trying again…`);
    document.body.classList.add('old');
  }
  setTimeout(update, PERIOD_MS);
}

update();
