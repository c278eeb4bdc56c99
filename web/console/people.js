// Who may use this page, and who is logged in.

import { notify } from '../dom.js';
import { confirmed } from '../dialog.js';
import { offer } from './actions.js';
import { ask, me } from './ask.js';
import { live, refresh } from './live.js';
import { button, label, menu, section, table, timeOf } from './table.js';

const change = (path, body) => ask('POST', path, body).catch((error) => notify(error.message, 'error')).then(refresh);

const person = ({ name, roles }) => [name, roles.map((role) => label(role)), menu(`${name} as ${roles.join(', ')}`,
  offer('Change roles or password', 'invite', { NAME: name }, { start: { ROLES: roles.join() } }),
  me.roles.includes('owner') && name !== me.name && { id: 'remove', text: 'Remove', stops: true, run: async () => (await confirmed(`Remove ${name}?`, 'Remove')) && change('people/dismiss', { name }) })];

export const people = () => [live('people', ({ people: rows, sessions, current }) => [
  section(['Operators', button(offer('Invite', 'invite'))], table('Operators', ['Name', 'Roles', ''], rows.map(person))),
  section('Sessions', table('Sessions', ['Who', 'From', 'Since', ''], sessions.map(({ id, name, from, since }) => [name + (id === current ? ' (this session)' : ''), from, timeOf(since),
    id !== current && menu(`session ${id}`, { id: 'end', text: 'End', stops: true, run: () => change('session/end', { id }) })]))),
])];
