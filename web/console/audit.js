// Who did what, and why.

import { h } from '../dom.js';
import { SLOW_MS, live, refresh } from './live.js';
import { hint, label, linked, section, table, timeOf } from './table.js';
import { plain } from './words.js';

const MOST = 200;

function row(entry) {
  const isCommand = entry.did.startsWith('exchange ');
  const what = isCommand && entry.done && entry.result ? plain(entry.result) : entry.did;
  return [timeOf(entry.time), entry.second ? `${entry.person}, approved by ${entry.second}` : entry.person,
    [entry.done ? linked(what) : [label('not done'), ` ${entry.result ?? 'no outcome'}`], (!entry.done || what !== entry.did) && hint(h('code', {}, entry.did))].flat(), entry.reason];
}

export function audit() {
  const filter = h('input', { id: 'filter', type: 'search', placeholder: 'Filter', 'aria-label': 'Filter the audit log', oninput: refresh });
  const matches = (entry) => [entry.person, entry.second, entry.did, entry.reason, entry.result].join(' ').toLowerCase().includes(filter.value.trim().toLowerCase());
  return [section(['Audit log', filter], live('audit', (entries) => {
    const found = entries.filter(matches);
    return [table('Audit log', ['Time', 'Person', 'What', 'Reason'], found.slice(0, MOST).map(row)), found.length > MOST && hint(`The latest ${MOST} of ${found.length} are shown.`)];
  }, SLOW_MS))];
}
