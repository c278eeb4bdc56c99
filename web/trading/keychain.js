// Where a key stays between visits, if its owner asks for that. The browser keeps it so that no script can read it.

const STORE = 'keys';

function open() {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open('exchange', 1);
    request.onupgradeneeded = () => request.result.createObjectStore(STORE);
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

async function run(mode, work) {
  const database = await open();
  try {
    return await new Promise((resolve, reject) => {
      const request = work(database.transaction(STORE, mode).objectStore(STORE));
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error);
    });
  } finally {
    database.close();
  }
}

export const keep = (key) => run('readwrite', (store) => store.put(key, 'own'));

/** The key that was kept; null if there is none, or the browser lets nothing be stored. */
export const kept = () => run('readonly', (store) => store.get('own')).then((key) => key ?? null, () => null);

export const forget = () => run('readwrite', (store) => store.delete('own')).catch(() => undefined);
