// Settings that outlive the page. A browser that forbids storage keeps them while the page is open.

const kept = new Map();

/** `of` is sessionStorage for what belongs to one tab. */
const attempt = (of, use) => {
  try {
    return use(window[of]);
  } catch {
    return null;
  }
};

export const recall = (name, of = 'localStorage') => attempt(of, (storage) => storage.getItem(name)) ?? kept.get(name) ?? null;

export function remember(name, value, of = 'localStorage') {
  kept.set(name, value);
  attempt(of, (storage) => storage.setItem(name, value));
}

/** What was kept as JSON, or else `otherwise`. */
export function recallJson(name, otherwise) {
  try {
    return JSON.parse(recall(name)) ?? otherwise;
  } catch {
    return otherwise;
  }
}
