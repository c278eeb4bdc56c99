// The balances at the start and at the end of a period, and the files and the printout that explain the difference.

import { changeNodes } from '../amount-cell.js';
import { assetColumn, balanceColumn } from '../columns.js';
import { text, units } from '../decimal.js';
import { Part, h, notify, write } from '../dom.js';
import { download, fileButton } from '../download.js';
import { isReversed, localDay, localZone, queryOf } from '../period.js';
import { readStatement } from '../statement/read.js';
import { statementSheet } from '../statement/sheet.js';
import { Table } from '../table.js';
import { locale, t } from '../texts.js';

/** @typedef {{asset: string, opening: string, closing: string}} Line */

/** @type {(line: Line) => string} */
const changeOf = ({ opening, closing }) => text(units(closing) - units(opening));

const calendar = new Intl.DateTimeFormat(locale, { numberingSystem: 'latn', dateStyle: 'medium', timeZone: 'UTC' });

/** @param {import('../period.js').Period} period */
function captionOf({ from, through }) {
  const days = [from, through || localDay(new Date())].map((day) => (day ? calendar.format(new Date(day)) : '…'));
  return `${days.join(' – ')} (${localZone()})`;
}

/** Phones print after `print()` has returned, so the sheet stays until the page shows something else. */
const discardSheet = () => document.querySelector('#sheet')?.remove();

export class StatementPanel extends Part {
  /** @type {import('../period.js').Period} Set by the history page. */
  period = { from: '', through: '' };
  /** @type {Line[]} */
  lines = [];
  note = '';
  caption = h('span');
  printButton = h(
    'button',
    { type: 'button', id: 'print', class: 'small file', onclick: () => this.print() },
    t`Print`,
  );
  isSeen = false;
  requests = 0;
  table = new Table(
    t`Statement`,
    [
      assetColumn(this.market),
      balanceColumn(this.market, t`Opening balance`, 'opening'),
      {
        name: t`noun|Change`,
        text: (/** @type {Line} */ line) => `${changeOf(line)} ${this.market.assetOf(line.asset).decimals}`,
        nodes: (/** @type {Line} */ line) => changeNodes(changeOf(line), this.market.assetOf(line.asset)),
      },
      balanceColumn(this.market, t`Closing balance`, 'closing'),
    ],
    (/** @type {Line} */ { asset }) => asset,
  );

  build() {
    const { session } = this;
    const files = h(
      'span',
      { class: 'files' },
      fileButton(t`Balances as CSV`, () => download(session, 'balances', this.period)),
      fileButton(t`All entries as CSV`, () => download(session, 'statement', this.period, { balances: true })),
      this.printButton,
    );
    this.append(h('div', { class: 'filters' }, this.caption, files), this.table.element);
    this.table.scrollWith(this.closest('.page'));
    this.closest('history-page')?.addEventListener('period', () => this.ask());
    session.on('change', () => this.ask());
    this.closest('history-page')?.addEventListener('period', discardSheet);
    session.on('change', discardSheet);
    addEventListener('route', discardSheet);
    this.market.on('assets', () => this.table.refresh());
    new ResizeObserver(() => this.isSeen !== this.offsetWidth > 0 && this.ask()).observe(this);
  }

  /** Another period's or account's balances must not stay on the screen meanwhile. */
  async ask() {
    const request = ++this.requests;
    this.isSeen = this.offsetWidth > 0;
    this.present([], isReversed(this.period) ? t`The first day is after the last day.` : t`Loading…`);
    if (!this.isSeen || !this.session.isOpen || isReversed(this.period)) {
      return;
    }
    const { balances = [], message = t`Nothing in these days.` } = await this.api
      .get(`/api/v1/account/statement?${queryOf({ ...this.period, zone: localZone() })}`)
      .catch((/** @type {Error} */ error) => error);
    if (request === this.requests) {
      this.present(balances, message);
    }
  }

  async print() {
    const { api, account, session, period, printButton } = this;
    const whose = session.name;
    printButton.disabled = true;
    try {
      if (isReversed(period)) {
        throw new Error(t`The first day is after the last day.`);
      }
      const statement = await readStatement(api, period);
      if (whose === session.name && period === this.period && this.isSeen) {
        const about = { holder: session.key ? null : session.title, subAccount: account.subAccount };
        discardSheet();
        document.body.append(statementSheet(statement, { ...about, period: captionOf(period) }));
        // The title heads each sheet and names the PDF file. Otherwise it is a market's price.
        const { title } = document;
        document.title = `${t`Statement`} ${statement.account}`;
        window.print();
        document.title = title;
      }
    } catch (error) {
      const { message } = /** @type {Error} */ (error);
      notify(t`Not printed: ${message}`, 'error');
    } finally {
      printButton.disabled = false;
    }
  }

  /**
   * @param {Line[]} lines
   * @param {string} note is shown if there are none.
   */
  present(lines, note) {
    this.lines = lines;
    this.note = note;
    this.later();
  }

  draw() {
    write(this.caption, captionOf(this.period));
    this.table.show(this.lines, this.note);
  }
}
