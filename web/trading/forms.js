// Small forms that ask the exchange something and say what is wrong.

import { h, options, write } from './dom.js';

export function field(id, label, attributes = {}) {
  return h('div', { class: 'field' }, h('label', { for: id }, label),
    h('div', { class: 'control' }, h('input', { id, name: id, required: true, ...attributes })));
}

/** Not of the type "email": Chromium would turn the domain groß.example into gross.example before the exchange sees it. */
export const emailField = (id, label, autocomplete) => field(id, label, { inputmode: 'email', autocapitalize: 'none', autocorrect: 'off', spellcheck: 'false', autocomplete });

/** A list to choose from, by the names of its values. */
export function list(id, label, names, chosen, choose) {
  const select = h('select', { id, name: id, onchange: () => choose?.(select.value) }, ...options(names));
  select.value = chosen;
  return h('div', { class: 'field' }, h('label', { for: id }, label), h('div', { class: 'control' }, select));
}

/** A form whose button waits for the answer. What goes wrong stands above the button, and is read out. */
export function form(button, send, ...content) {
  const problem = h('p', { class: 'error', role: 'alert' });
  const submit = async (event) => {
    event.preventDefault();
    const buttonElement = event.target.querySelector('.submit');
    write(problem, '');
    buttonElement.disabled = true;
    try {
      await send(Object.fromEntries(new FormData(event.target)), event.target);
    } catch (error) {
      write(problem, error.message);
    }
    buttonElement.disabled = false;
  };
  return h('form', { onsubmit: submit }, ...content, problem, h('button', { class: 'submit' }, button));
}
