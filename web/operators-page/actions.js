// What an operator can do: fill in, see exactly what it does, do it. The same actions as those of 'exchange admin'.

import { h, notify } from '../dom.js';
import { field as textField, form } from '../forms.js';
import { dialog } from '../dialog.js';
import { ask } from './ask.js';
import { control } from './fields.js';
import { askWithProgress } from './import-progress.js';
import { controlOf, correctionsOf, importReview } from './import-review.js';
import { refresh } from './live.js';
import { facts, hint, section } from './table.js';
import { TOPICS, plain, worded } from './words.js';

const REASON = '--reason';
/** The line of an effect that says why a withdrawal should not be paid. The process wants it back as a confirmation. */
const NOT_PAYABLE = /^Not payable: .*/m;
/** They choose what the other fields are about. */
const KEYS = ['SYMBOL', 'ASSET', 'ACCOUNT', '--instrument', '--like'];
/** Of these actions the form needs nothing but itself, so it opens while the cluster is away. */
const STATELESS = ['Status page', 'Access', 'Cluster'];
let actions = [];

export async function loadActions() {
  actions = (await ask('GET', 'actions')).map(worded);
}

const actionOf = (name) => actions.find((each) => each.name === name);

/** A result as people need it: the process does not know under which address they see this page. */
export const complete = (result) => plain(result).replace(/^#invitation=/m, `${location.origin}/$&`);

/** An effect's first line says what happens. The others are details, such as the rows of an import. */
export function effectOf(effect) {
  const [first, ...details] = effect.split('\n');
  return [h('p', { class: 'effect' }, plain(first)), details.length > 0 && h('pre', { class: 'details', tabindex: 0 }, details.join('\n'))];
}

/** Some of the page's own actions have no command line. */
export const commandOf = (command) => command.startsWith('exchange ') && h('pre', { id: 'command' }, command);

/**
 * An action as an item for a menu or a button; undefined if this person may not do it.
 * `given` fields are settled, or must be filled in if their value is empty. `options` has `start`, values to begin with;
 * `only`, the fields to show; and `about`, values that choose units but are not sent.
 */
export function offer(text, name, given = {}, options = {}) {
  const action = actionOf(name);
  return action && { text, id: text.toLowerCase().replace(/\W+/g, '-'), stops: action.stops,
    run: () => open(action, given, options).catch((error) => notify(error.message, 'error')) };
}

/** The action that a command line names, with its parameters. Those in capitals are for people to fill in. */
export function offerCommand(line) {
  const action = actions.find(({ name }) => `${line} `.startsWith(`exchange admin ${name} `));
  const words = action ? line.split(' ').slice(2 + action.name.split(' ').length) : [];
  const start = words.map((word, at) => [action.fields.filter(({ name }) => !name.startsWith('--'))[at]?.name, word]).filter(([, word]) => /^[a-z]/.test(word));
  return action && offer(action.title, action.name, {}, { start: Object.fromEntries(start) });
}

/** Flags that exclude each other become one choice. */
function grouped(fields) {
  const flagsOf = (field) => fields.filter((each) => each === field || field.excludes.includes(each.name));
  return fields.flatMap((field) => {
    const flags = flagsOf(field);
    if (flags.length < 2 || flags.some(({ kind }) => kind !== 'FLAG')) {
      return [field];
    }
    return flags[0] === field ? [{ ...field, kind: 'ONE_OF', flags }] : [];
  });
}

/** The controls of an action, filled in with what is and what is proposed. */
async function prepare(action, given, { start = {}, only, about = {} }) {
  const known = STATELESS.includes(action.topic) ? {} : await ask('GET', 'markets');
  const isShown = ({ name, kind, excludes }) => name in given || (name !== REASON && kind !== 'HIDDEN' && (only?.includes(name) ?? true) && !excludes.some((other) => other in given));
  const all = grouped(action.fields.filter(isShown)).map((field) => control({ ...field, required: field.required || given[field.name] === '' }, known));
  const controls = all.filter(({ name }) => !given[name]);
  const chosen = () => ({ ...about, ...Object.fromEntries(controls.filter(({ name }) => KEYS.includes(name)).map((each) => {
    try {
      return [each.name, each.get()];
    } catch {
      return [each.name, ''];
    }
  })), ...given });
  const follow = () => all.forEach((each) => each.follow?.(chosen()));
  const state = { all, controls, now: {} };
  const preset = async (values) => {
    known.account = action.now && values.ACCOUNT ? await ask('GET', `account?account=${values.ACCOUNT}`).catch(() => null) : null;
    const now = action.now?.(values, known) || {};
    const proposed = action.propose?.(values, known) ?? {};
    state.now = {};
    for (const each of controls) {
      const value = proposed[each.name] ?? now[each.name] ?? (each.parts[0].value ? undefined : each.fallback ?? undefined);
      if (value !== undefined) {
        each.set(String(value));
      }
      state.now[each.name] = each.name in now ? each.get() : undefined;
    }
    follow();
  };
  await preset({ ...start, ...given });
  controls.filter(({ name }) => name in start).forEach((each) => each.set(start[each.name]));
  for (const each of controls.filter(({ name }) => KEYS.includes(name))) {
    const presets = action.now || each.name === '--like';
    each.element.addEventListener('change', () => (presets ? preset(chosen()) : follow()));
  }
  return state;
}

/** The value of a control; what is wrong with it gets the focus. */
function valueOf(each) {
  each.parts[0].removeAttribute('aria-invalid');
  try {
    const value = each.get();
    if (!value && each.required) {
      throw new Error('This is needed.');
    }
    return value;
  } catch (error) {
    each.parts[0].setAttribute('aria-invalid', 'true');
    each.parts[0].focus();
    throw new Error(`${each.label}: ${error.message}`, { cause: error });
  }
}

const outcome = (result, waiting) => (waiting ? `Approval ${waiting} is waiting for a second person.` : result);

const inWords = (promise) => promise.catch((error) => Promise.reject(new Error(plain(error.message))));

async function open(action, given, options) {
  const state = await prepare(action, given, options);
  const settled = state.all.filter(({ name }) => given[name]).map((each) => [each.label, each.say(given[each.name])]);
  // Some reasons are read by others, too, such as customers.
  const told = action.fields.find(({ name, description }) => name === REASON && !description.startsWith('Reason for the audit'));
  const reason = action.reason && textField('reason', 'Reason, for the audit log', { maxlength: 300, autocomplete: 'off', 'aria-describedby': 'reason-hint' });
  if (reason) {
    reason.append(h('span', { class: 'hint', id: 'reason-hint' }, told && `${told.description}.`));
  }
  const content = h('div', {});
  const box = dialog(action.title, content);
  const present = (element) => {
    content.replaceChildren(element);
    [...content.querySelectorAll('input, select, textarea, .submit')].find((each) => (each.required && !each.value) || each.matches('.submit')).focus();
  };

  const review = async (typed) => {
    const changed = state.controls.map((each) => [each, valueOf(each)]).filter(([{ name }, value]) => value && value !== state.now[name]);
    const values = Object.fromEntries(changed.map(([{ name, kind }, value]) => (kind === 'ONE_OF' ? [value, 'true'] : [name, value])));
    const upload = await state.controls.find((each) => each.upload)?.upload();
    const wish = { action: action.name, reason: typed.reason ?? '', values: { ...action.always, ...given, ...values, ...upload && { upload } } };
    // The page means an asset's name, which a command could take for a number.
    if (/^\d+$/.test(wish.values.ASSET)) {
      wish.values.ASSET = `name:${wish.values.ASSET}`;
    }
    if (action.name === 'import') {
      importing = importing?.upload === upload ? importing : { upload, stated: new Map() };
      await reviewImport(wish);
      return;
    }
    const { command, effect, second } = await inWords(ask('POST', 'actions/show', wish));
    if (!action.reason) {
      tell(effect);
      return;
    }
    const obstacles = action.name === 'end-withdrawal' && effect.match(NOT_PAYABLE)?.[0];
    const perform = async ({ confirmed }) => {
      const { result, waiting } = await inWords(ask('POST', 'actions/perform', { ...wish, values: { ...wish.values, confirmed } }));
      tell(outcome(result, waiting));
    };
    const changes = changed.map(([{ name, label, say }, value]) => [label, state.now[name] ? `${say(state.now[name])} → ${say(value)}` : say(value)]);
    const confirm = form(second ? 'Request approval' : 'Confirm', perform, hint('Nothing has been done yet. The effect will be:'), ...effectOf(effect),
      obstacles && h('label', { class: 'check problem' }, h('input', { type: 'checkbox', id: 'confirmed', name: 'confirmed', value: obstacles, required: true }),
        'Mark it as paid, although it is not payable'),
      facts('sums', [...settled, ...changes, ['Reason', wish.reason], second && ['Needs a second person', second]]),
      commandOf(command), h('button', { type: 'button', id: 'edit', onclick: () => present(filling) }, 'Edit'));
    confirm.querySelector('.submit').classList.toggle('stops', Boolean(action.stops || obstacles));
    present(confirm);
  };
  // The meanings of columns belong to one file, and outlast a return to the form.
  let importing;
  const reviewImport = async (typed) => {
    const { stated } = importing;
    const wish = { ...typed, values: { ...typed.values, ...correctionsOf(stated) } };
    try {
      importing.shown = await inWords(ask('POST', 'actions/show', wish));
    } catch (error) {
      if (stated.size === 0) {
        throw error;
      }
      importing.shown = { ...importing.shown, effect: 'The file cannot be read with these meanings', review: { ...importing.shown.review, stops: [error.message], notes: [], rows: [] } };
    }
    const { command, effect, second, review: preview, owners } = importing.shown;
    const restate = async (part, value) => {
      stated.set(part, value);
      content.inert = true;
      const scrolled = content.querySelector('[aria-label=Reading]').scrollTop;
      await reviewImport(typed).finally(() => { content.inert = false; });
      content.querySelector('[aria-label=Reading]').scrollTop = scrolled;
      content.querySelector(`#${controlOf(part)}`).focus();
    };
    const perform = async (fields, element) => {
      const { result, waiting } = await inWords(askWithProgress(element, 'actions/perform', wish));
      tell(outcome(result, waiting));
    };
    const confirm = form(second ? 'Request approval' : 'Confirm', perform, hint('Nothing has been done yet. The effect will be:'), ...effectOf(effect.split('\n')[0]),
      ...importReview(preview, owners, restate), facts('sums', [['Reason', wish.reason], second && ['Needs a second person', second]]),
      h('pre', { id: 'command' }, command), h('button', { type: 'button', id: 'edit', onclick: () => present(filling) }, 'Edit'));
    confirm.querySelector('.submit').disabled = preview.stops.length > 0;
    content.replaceChildren(confirm);
    confirm.querySelector('.submit:enabled, #edit:has(~ .submit:disabled)').focus({ preventScroll: true });
  };
  const tell = (result) => {
    present(h('div', { class: 'stack' }, h('pre', { role: 'status', id: 'result', class: !result.includes('\n') && 'effect' }, complete(result)),
      h('button', { type: 'button', id: 'close', class: 'submit', onclick: () => box.close() }, 'Close')));
    refresh();
  };
  const filling = form(action.reason ? 'Review' : 'Show', review, action.about && hint(action.about) || null, settled.length > 0 && facts('sums', settled),
    ...state.controls.map(({ element }) => element), reason);
  present(filling);
}

export const everything = () => TOPICS.map((topic) => [topic, actions.filter((each) => each.topic === topic)]).filter(([, some]) => some.length > 0)
  .map(([topic, some]) => section(topic, h('div', { class: 'actions' }, ...some.map(({ name, title, about }) =>
    h('button', { type: 'button', id: `do-${name.replace(' ', '-')}`, onclick: offer(title, name).run }, title, h('span', {}, about.split(/(?<=\.) /)[0]))))));
