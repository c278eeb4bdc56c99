// Shows the view that the address names, and then raises the window's `route` event.

import { icon } from './icons.js';
import { routeOf } from './route.js';

const links = /** @type {HTMLAnchorElement[]} */ ([...document.querySelectorAll('#views a')]);

/** Only a phone has a view for the list of markets. */
const isPhone = () => links.some((link) => link.dataset.view === 'markets' && link.offsetWidth > 0);

export const currentRoute = () => routeOf(location.hash);

/**
 * Shows a view at once, so that the caller can move the focus into it.
 *
 * @param {string} view
 */
export function go(view) {
  if (view !== currentRoute().view) {
    history.pushState(null, '', `#/${view}`);
    show();
  }
}

/** @param {import('./market.js').Market} market */
export function useNavigation(market) {
  links.forEach((link) => link.prepend(icon(link.dataset.view)));
  // A link raises this event too. Chromium raises no hashchange if the market in the query changes as well.
  addEventListener('popstate', () => {
    show();
    // A phone's views are tabs of one screen, and going back to another tab must not change the market.
    if (isPhone()) {
      market.writeAddress();
    } else {
      market.followAddress();
    }
  });
  market.on('take invite protect', () => go('trade'));
  market.on('picked', () => isPhone() && leaveList());
  show();
}

/** Back returns to the list, also if the market was picked in the header's dialog. */
function leaveList() {
  const { view, isPage } = currentRoute();
  if (!isPage) {
    go('markets');
    go(view === 'markets' ? 'chart' : view);
  }
}

function show() {
  const { view, isPage } = currentRoute();
  document.body.dataset.view = view;
  document.body.classList.toggle('on-page', isPage);
  links.forEach((link) => link.setAttribute('aria-current', link.dataset.view === view ? 'page' : 'false'));
  dispatchEvent(new Event('route'));
}
