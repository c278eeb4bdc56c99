// When a row disappears or a dialog opens, another button can take the place of the one that was just pressed.

/** Keeps the rest of a double click, and the repeats of a held Enter key, from pressing such a button. */
export function ignoreRepeatedInput() {
  /** @type {Element | null} */
  let firstClicked = null;

  /** @param {MouseEvent} event */
  const onClick = (event) => {
    const button = buttonOf(event);
    if (event.detail === 1) {
      firstClicked = button;
    } else if (event.detail > 1 && button && button !== firstClicked) {
      event.preventDefault();
      event.stopPropagation();
    }
  };
  document.addEventListener('click', onClick, { capture: true });
  document.addEventListener('keydown', (event) => {
    if (event.repeat && event.key === 'Enter' && buttonOf(event)) {
      event.preventDefault();
    }
  });
}

/** @type {(event: Event) => Element | null} Rows of markets act as buttons too. */
const buttonOf = ({ target }) => (target instanceof Element ? target.closest('button, tr') : null);
