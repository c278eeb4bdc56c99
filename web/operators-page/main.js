// Who is logged in, and which view the address names: #view/argument/…

import { h, notify } from '../dom.js';
import { ignoreRepeatedInput } from '../repeated-input.js';
import { recall, remember } from '../store.js';
import { everything, loadActions } from './actions.js';
import { ask, me } from './ask.js';
import { audit } from './audit.js';
import { customer } from './customer.js';
import { customers, searchBox } from './customers.js';
import { incidents } from './incidents.js';
import { accept, logIn } from './log-in.js';
import { markets } from './markets.js';
import { money } from './money.js';
import { alertCount, overview } from './overview.js';
import { people } from './people.js';
import { revenue } from './revenue.js';

const VIEWS = {
  overview: ['Overview', overview],
  customers: ['Customers', customers],
  markets: ['Markets', markets],
  money: ['Money', money],
  revenue: ['Revenue', revenue],
  status: ['Status page', incidents],
  actions: ['All actions', everything],
  audit: ['Audit log', audit],
  people: ['Operators', people],
};
/** Views without a place in the navigation, each with the one that it belongs to. */
const BELOW = { customer: ['customers', customer], accounts: ['customers', customers] };

const find = (id) => document.getElementById(id);
const root = document.documentElement;
const title = document.title;

function decoded(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

function navigate() {
  const [key, ...rest] = location.hash.slice(1).split('/').map(decoded);
  const [current, draw] = Object.hasOwn(BELOW, key) ? BELOW[key] : Object.hasOwn(VIEWS, key) ? [key, VIEWS[key][1]] : ['overview', overview];
  const focused = find('view').contains(document.activeElement) && document.activeElement;
  Object.keys(VIEWS).forEach((each) => find(`to-${each}`).setAttribute('aria-current', each === current ? 'page' : 'false'));
  document.title = `${VIEWS[current][0]} – ${title}`;
  find('view').replaceChildren(...draw(...rest).filter(Boolean));
  scrollTo(0, 0);
  if (focused) {
    (find(focused.id) ?? find('view')).focus({ preventScroll: true });
  }
}

function switchTheme() {
  root.dataset.theme = getComputedStyle(root).colorScheme === 'dark' ? 'light' : 'dark';
  remember('theme', root.dataset.theme);
}

async function enter(person) {
  if (location.hash.startsWith('#invitation')) {
    history.replaceState(null, '', '/');
  }
  await loadActions();
  Object.assign(me, person);
  const end = () => ask('POST', 'session/end', {}).catch(() => {}).then(leave);
  find('views').replaceChildren(...Object.entries(VIEWS).map(([key, [name]]) => h('a', { id: `to-${key}`, href: `#${key}` }, name)), h('a', { href: 'docs/', target: '_blank' }, 'Manual'));
  find('tools').replaceChildren(searchBox(), alertCount());
  find('who').replaceChildren(h('span', {}, me.name), h('button', { type: 'button', class: 'plain', id: 'theme', 'aria-label': 'Switch between light and dark', onclick: switchTheme }),
    h('button', { type: 'button', class: 'plain', id: 'log-out', onclick: end }, 'Log out'));
  navigate();
}

function leave() {
  Object.assign(me, { name: null, roles: [] });
  document.querySelectorAll('dialog').forEach((box) => box.close());
  ['views', 'tools', 'who'].forEach((id) => find(id).replaceChildren());
  find('view').replaceChildren(logIn(enter));
  find('name').focus();
}

async function begin() {
  const token = new URLSearchParams(location.hash.slice(1)).get('invitation');
  if (token) {
    leave();
    try {
      const panel = await accept(token, enter);
      if (!me.name) {
        find('view').replaceChildren(panel);
      }
      return;
    } catch (error) {
      history.replaceState(null, '', '/');
      notify(error.message, 'error');
    }
  }
  try {
    await enter(await ask('GET', 'session'));
  } catch {
    leave();
  }
}

root.dataset.theme = recall('theme') ?? 'system';
document.querySelector('.skip').addEventListener('click', (event) => {
  // The address names the view, and must stay.
  event.preventDefault();
  find('view').focus();
});
window.addEventListener('keydown', (event) => {
  if (event.key === 'k' && (event.ctrlKey || event.metaKey) && me.name) {
    event.preventDefault();
    find('find').focus();
    find('find').select();
  }
});
window.addEventListener('logged-out', leave);
window.addEventListener('hashchange', () => (me.name && !location.hash.startsWith('#invitation') ? navigate() : begin()));
begin();
ignoreRepeatedInput();
