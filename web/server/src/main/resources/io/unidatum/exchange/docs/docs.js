// Searches all pages here in the browser, once their text has been fetched.
import { h } from '../page/docs/dom.js';

const MOST = 12;
const field = document.querySelector('#search');
const found = document.querySelector('#found');
let sections;

field.closest('search').hidden = false;

const load = () => (sections ??= fetch('search.json').then((answer) => answer.json()));

/** People type "stop-loss" with or without its hyphen. */
const folded = (text) => text.toLowerCase().replaceAll('-', ' ');
const wordsOf = (query) => folded(query).split(/\s+/).filter(Boolean);

/** Sections that have every word. The whole phrase ranks above scattered words, and a title above the text. */
function search(all, query) {
  const words = wordsOf(query);
  const phrase = words.join(' ');
  if (words.length === 0) {
    return [];
  }
  return all
    .map((section) => {
      const title = folded(section.title);
      const text = folded(section.text);
      const fits = words.every((word) => title.includes(word) || text.includes(word));
      const inTitle = words.filter((word) => title.includes(word)).length / words.length;
      const mentions = Math.min(text.split(phrase).length - 1, 5);
      return { section, worth: fits ? 1 + (title.includes(phrase) ? 10 : 0) + (inTitle === 1 ? 6 : inTitle) + mentions : 0 };
    })
    .filter(({ worth }) => worth > 0)
    .sort((one, other) => other.worth - one.worth)
    .slice(0, MOST)
    .map(({ section }) => section);
}

/** The text around the phrase, or else its first word. */
function excerpt(section, query) {
  const [text, words] = [folded(section.text), wordsOf(query)];
  const place = text.indexOf(text.includes(words.join(' ')) ? words.join(' ') : words[0]);
  return section.text.slice(Math.max(0, place - 30), Math.max(0, place - 30) + 120);
}

async function show() {
  const query = field.value;
  const results = search(await load(), query);
  if (query !== field.value) {
    return;
  }
  found.hidden = query.trim() === '';
  found.replaceChildren(...(results.length === 0 ? [h('li', { class: 'empty' }, 'Nothing found')] : results.map((section) =>
    h('li', {}, h('a', { href: `${section.page}#${section.name}` }, section.title, h('small', {}, excerpt(section, query)))))));
}

field.addEventListener('focus', load, { once: true });
field.addEventListener('input', show);
field.addEventListener('keydown', (event) => {
  if (event.key === 'Enter') {
    found.querySelector('a')?.click();
  } else if (event.key === 'Escape') {
    found.hidden = true;
  }
});
found.addEventListener('click', () => { found.hidden = true; });
document.addEventListener('keydown', (event) => {
  if (event.key === '/' && event.target === document.body) {
    event.preventDefault();
    field.focus();
  }
});
