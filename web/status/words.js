// How the status page and the operators' page speak of services, times and incidents.

import { language, locale, t } from '../texts.js';

export const SERVICES = { trading: t`Trading`, market_data: t`Market data`, funds: t`Deposits and withdrawals`, log_in: t`Log-in` };

export const figure = (value, decimals = 0) => Number(value).toLocaleString(locale, { maximumFractionDigits: decimals, numberingSystem: 'latn' });

const UNITS = [['d', 86_400_000], ['h', 3_600_000], ['min', 60_000], ['s', 1_000]];

/** In its two largest units, such as "3 min 20 s". */
export function duration(ms) {
  const at = UNITS.findIndex(([, size]) => ms >= size);
  if (at < 0) {
    return `${figure(ms, 2)} ms`;
  }
  const [[name, size], [smaller, part] = []] = UNITS.slice(at);
  const rest = Math.floor((ms % size) / part);
  return `${Math.floor(ms / size)} ${name}${rest > 0 ? ` ${rest} ${smaller}` : ''}`;
}

export const moment = (time) => new Date(time).toLocaleString(locale, { month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit', hourCycle: 'h23' });

/** Such as "Trading and market data were down". */
export function titleOf({ down_seconds: down, ended }) {
  const names = Object.keys(SERVICES).filter((service) => service in down);
  if (language !== 'en') {
    const services = new Intl.ListFormat(locale).format(names.map((name) => SERVICES[name]));
    return t`Outage: ${services}`;
  }
  const list = new Intl.ListFormat('en-GB').format(names.flatMap((name) => SERVICES[name].toLowerCase().split(' and ')));
  const verbs = names.length > 1 || names[0] === 'funds' ? ['are', 'were'] : ['is', 'was'];
  return `${list[0].toUpperCase()}${list.slice(1)} ${verbs[ended ? 1 : 0]} down`;
}

export const downtimeOf = ({ down_seconds: down }) => Object.entries(SERVICES).filter(([service]) => service in down)
  .map(([service, name]) => `${name}: ${duration(down[service] * 1000)}`).join(' · ');
