// How news reaches somebody who looks elsewhere: a short sound, and a notification of the browser.

import { recall, remember } from './store.js';

const SETTING = 'sound';
const DESKTOP = 'browser notifications';
const PAUSE_MS = 1_000;
const NOTES = { done: [660, 880], other: [440, 330] };

let context;
let last = 0;

export const isLoud = () => recall(SETTING) !== 'off';
export const makeLoud = (on) => remember(SETTING, on ? 'on' : 'off');

export const isOnDesktop = () => recall(DESKTOP) === 'on' && window.Notification?.permission === 'granted';

/** Says whether the browser shows notifications from now on. */
export async function useDesktop(on) {
  remember(DESKTOP, on && await window.Notification?.requestPermission() === 'granted' ? 'on' : 'off');
  return isOnDesktop();
}

export function signal({ id, message, kind }) {
  sound(kind);
  if (isOnDesktop() && !document.hasFocus()) {
    try {
      // With one tag, several tabs show it once.
      new Notification(document.querySelector('.brand').textContent, { body: message, tag: id });
    } catch {
      // Phones leave notifications to service workers.
    }
  }
}

/** Browsers allow it once somebody has clicked or typed on the page. */
function sound(kind) {
  if (!isLoud() || !window.AudioContext || navigator.userActivation?.hasBeenActive === false || Date.now() - last < PAUSE_MS) {
    return;
  }
  last = Date.now();
  context ??= new AudioContext();
  context.resume();
  (NOTES[kind] ?? NOTES.other).forEach((frequency, index) => {
    const start = context.currentTime + index * 0.12;
    const note = new OscillatorNode(context, { frequency });
    const volume = new GainNode(context, { gain: 0.1 });
    volume.gain.setTargetAtTime(0, start + 0.08, 0.03);
    note.connect(volume).connect(context.destination);
    note.start(start);
    note.stop(start + 0.25);
  });
}
