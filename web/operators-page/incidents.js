// What the public status page shows, and what operators say there.

import { h } from '../dom.js';
import { SERVICES, downtimeOf, figure, moment, titleOf } from '../status/words.js';
import { offer } from './actions.js';
import { SLOW_MS, live } from './live.js';
import { button, facts, hint, label, menu, section, table } from './table.js';

const retract = (note, text = 'Take back') => offer(text, 'retract', { NUMBER: note.id });

const incident = (row) => [moment(row.began), label(row.ended ? 'resolved' : 'ongoing'), [titleOf(row), hint(downtimeOf(row))],
  row.notes.map((note) => h('p', { class: 'note', dir: 'auto' }, note.text, h('time', {}, `Message ${note.id}, ${moment(note.time)}`))),
  menu(`incident ${row.id}`, offer('Add a message', 'announce', { '--incident': row.id }), ...row.notes.map((note) => retract(note, `Take back message ${note.id}`)))];

export const incidents = () => [live('status', ({ since, uptime_percent: uptime, incidents: rows, announcements }) => [
  section('Uptime', uptime && facts('figures', Object.entries(SERVICES).filter(([key]) => key in uptime).map(([key, name]) => [name, `${figure(uptime[key], 3)} %`])),
    hint(since ? `Since ${moment(since)}. ` : 'The gateways have not recorded a minute yet. ', 'Everybody sees this at /status of the exchange’s address.')),
  section(['Announcements', button(offer('Announce', 'announce'))], table('Announcements', ['Published', 'Message', ''],
    announcements.map((note) => [moment(note.time), note.text, menu(`message ${note.id}`, retract(note))]), 'None in the last 14 days.')),
  section('Incidents', table('Incidents', ['Began', 'State', 'What', 'Messages', ''], rows.map(incident))),
], SLOW_MS)];
