// Who may use this page, and who is logged in.

import { notify } from '../dom.js';
import { offer } from './actions.js';
import { ask, me } from './ask.js';
import { live, refresh } from './live.js';
import { button, label, menu, section, table, timeOf } from './table.js';

const change = (path, body) => ask('POST', path, body).catch((error) => notify(error.message, 'error')).then(refresh);

const person = ({ name, roles }) => [name, roles.map((role) => label(role)), menu(`${name} as ${roles.join(', ')}`,
  offer('Change roles', 'set-roles', { NAME: name }, { start: { ROLES: roles.join() } }),
  offer('Replace password', 'invite', { NAME: name }, { only: [] }),
  name !== me.name && offer('Remove', 'remove-operator', { NAME: name }))];

export const people = () => [live('people', ({ people: rows, sessions, current }) => [
  section(['Operators', button(offer('Invite', 'invite'))], table('Operators', ['Name', 'Roles', ''], rows.map(person))),
  section('Sessions', table('Sessions', ['Who', 'From', 'Since', ''], sessions.map(({ id, name, from, since }) => [name + (id === current ? ' (this session)' : ''), from, timeOf(since),
    id !== current && menu(`session ${id}`, { id: 'end', text: 'End', stops: true, run: () => change('session/end', { id }) })]))),
])];
