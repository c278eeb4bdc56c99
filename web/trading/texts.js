// The page's language. Code says each text in English, and texts.tsv has it in all languages; the gateway puts those of
// one language into the page.

export const LANGUAGES = { en: 'English', es: 'Español', pt: 'Português', tr: 'Türkçe', zh: '中文', ar: 'العربية' };

const YEAR_S = 365 * 86_400;
const texts = new Map(Object.entries(JSON.parse(globalThis.document?.querySelector('#texts')?.textContent ?? '{}')));

export const language = globalThis.document?.documentElement.lang ?? 'en';
export const isRightToLeft = globalThis.document?.dir === 'rtl';

/** How numbers and dates are written: as in the person's country. English is read everywhere, so it says nothing of that. */
export const locale = language === 'en' ? undefined : navigator.languages.find((tag) => tag.startsWith(`${language}-`)) ?? language;

/** Among words that run from right to left, a number keeps its sign and its neighbours their order. */
export const isolated = (value) => (isRightToLeft ? `\u2068${value}\u2069` : value);

/** The gateway keys the translations by Java's `String.hashCode` of the English text. */
function keyOf(english) {
  let hash = 0;
  for (let at = 0; at < english.length; at++) {
    hash = (Math.imul(hash, 31) + english.charCodeAt(at)) | 0;
  }
  return String(hash);
}

/**
 * The tag of a template that people read. In texts.tsv its values are {0}, {1} and so on. Where one English text needs
 * two translations, a prefix such as "noun|" tells them apart; it is not shown.
 */
export function t(parts, ...values) {
  const english = parts.reduce((before, part, index) => `${before}{${index - 1}}${part}`);
  return (texts.get(keyOf(english)) ?? english.replace(/^[a-z]+\|/, '')).replace(/\{(\d)\}/g, (_gap, index) => isolated(values[index]));
}

export function chooseLanguage(chosen) {
  document.cookie = `language=${chosen}; max-age=${YEAR_S}; samesite=lax`;
  location.reload();
}
