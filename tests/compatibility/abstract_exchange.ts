// Stands for the file that ccxt's build generates for each class: a method for every path of its API.
import { Exchange as Base } from '../base/Exchange.js';

const capital = (word: string) => word.charAt(0).toUpperCase() + word.slice(1);

export default class Exchange extends Base {
  [method: string]: any;

  constructor(settings = {}) {
    super(settings);
    for (const [access, methods] of Object.entries<any>(this.api)) {
      for (const [method, paths] of Object.entries<any>(methods)) {
        for (const [path, config] of Object.entries<any>(paths)) {
          const name = access + [method, ...path.split(/[^A-Za-z0-9]+/)].map(capital).join('');
          this[name] = (params = {}) => this.request(path, [access], method.toUpperCase(), params, config);
        }
      }
    }
  }
}
