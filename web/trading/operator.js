// How the exchange is, from /health alone: who leads, who is behind, what is missing. It changes nothing.

import { h, reconcile, write } from './dom.js';
import { show, time } from './decimal.js';

const PERIOD_MS = 1_000;
const TIMEOUT_MS = 3_000;
const MAX_EVENTS = 200;

const find = (id) => document.getElementById(id);
const events = [];
let before = new Map();

const NODES = ['Node', 'State', 'Role', 'Term', 'Last event', 'Events behind', 'Problem'];
const READERS = ['Reader', 'State', 'Last event', 'Events behind', 'Problem'];
const OTHERS = ['Component', 'State', 'Problem'];

function fill(id, heads, rows) {
  const table = find(id);
  if (!table.tHead) {
    table.append(h('thead', {}, h('tr', {}, ...heads.map((name) => h('th', { scope: 'col' }, name)))), h('tbody'));
  }
  reconcile(table.tBodies[0], rows, ([name]) => name, () => h('tr', {}, ...heads.map(() => h('td'))), (row, values) => {
    values.forEach((value, index) => write(row.cells[index], value === undefined || value === null ? '–' : String(value)));
    row.cells[1].dataset.state = values[1];
  });
}

/** Notes each fact that is another one than a moment ago. */
function note(facts) {
  for (const [name, value] of facts) {
    if (before.has(name) && before.get(name) !== value) {
      events.unshift({ at: new Date().toISOString(), text: `${name}: ${before.get(name)} → ${value}`, id: crypto.getRandomValues(new Uint32Array(2)).join() });
    }
  }
  events.length = Math.min(events.length, MAX_EVENTS);
  before = new Map([...before, ...facts]);
  reconcile(find('events'), events, ({ id }) => id, ({ at, text }) => h('li', {}, `${time(at)}  ${text}`), () => undefined);
}

function draw(health) {
  const { cluster, gateway, market_data: marketData, ledger, postgres, redis, decoin } = health.components;
  const orders = health.accepting_orders ? 'orders are accepted' : `orders are not accepted: ${health.reason}`;
  write(find('status'), `${health.status}: ${orders}`);
  find('status').dataset.state = health.status;
  const last = Math.max(0, ...cluster.members.map((member) => member.last_sequence ?? 0));
  const amount = (value) => (value === undefined ? undefined : show(String(value)));
  fill('nodes', NODES, cluster.members.map((member) => [member.member_id, member.status, member.role, member.term, amount(member.last_sequence),
    member.last_sequence === undefined ? undefined : amount(last - member.last_sequence), member.problem]));
  const reader = (name, part) => [name, part.status, amount(part.sequence), amount(part.lag_events), part.problem];
  fill('readers', READERS, [reader('Orders and balances (gateway)', gateway.read_model), reader('Market data', marketData), reader('Ledger', ledger)]);
  const parts = { 'This gateway': gateway, PostgreSQL: postgres, Redis: redis, DeCoin: decoin };
  fill('others', OTHERS, Object.entries(parts).map(([name, part]) => [name, part.status, part.problem]));
  note(new Map([['Exchange', health.status], ['Leader', cluster.leader ?? 'none'], ['Term', cluster.term ?? '–'],
    ...cluster.members.map((member) => [`Node ${member.member_id}`, `${member.status} ${member.role ?? ''}`.trim()]),
    ['Market data', marketData.status], ['Ledger', ledger.status], ...Object.entries(parts).map(([name, part]) => [name, part.status])]));
}

async function ask() {
  try {
    const response = await fetch('/health', { signal: AbortSignal.timeout(TIMEOUT_MS) });
    draw(await response.json());
    document.body.classList.remove('old');
  } catch {
    write(find('status'), `This gateway is not responding. Below is its last known state, from ${time(find('status').dataset.at)}.`);
    find('status').dataset.state = 'gone';
    note(new Map([['This gateway', 'no answer']]));
    setTimeout(ask, PERIOD_MS);
    return;
  }
  find('status').dataset.at = new Date().toISOString();
  setTimeout(ask, PERIOD_MS);
}

ask();
