// Rounds to a market's lot and tick, exactly, and in the direction that is safe for the trader.
import { DECIMALS, fromUnits, toUnits } from "./decimals.ts";
import type * as api from "./generated/schemas.ts";
import { invalid } from "./values.ts";

const MAX_UNITS = 2n ** 63n - 1n;
// A number has 15 reliable digits. The exchange drops the rest in the same way.
const FLOAT_DIGITS = 15;
const DECIMAL = /^([+-]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([+-]?\d{1,3}))?$/i;

/** Rounds down to the lot of a market from listSymbols(). Less than one lot is "0". */
export function roundQuantity(market: api.Symbol, quantity: number | string): string {
  return fromUnits(multiple(quantity, "quantity", market.lot_size, "down"));
}

/** Rounds a limit price to the tick of a market from listSymbols(): down to buy, and up to sell. */
export function roundPrice(market: api.Symbol, side: api.Side, price: number | string): string {
  if (side !== "buy" && side !== "sell") throw invalid("side", `${side} is neither buy nor sell`);
  const units = multiple(price, "price", market.tick_size, side === "buy" ? "down" : "up");
  if (units === 0n) throw invalid("price", `${price} is below the tick ${market.tick_size}`);
  return fromUnits(units);
}

function multiple(value: number | string, name: string, stepSize: string, direction: "down" | "up"): bigint {
  const { numerator, denominator } = inUnits(value, name);
  if (numerator < 0n || numerator > MAX_UNITS * denominator) {
    throw invalid(name, `${value} is not between 0 and ${fromUnits(MAX_UNITS)}`);
  }
  const step = toUnits(stepSize);
  const divisor = denominator * step;
  return ((direction === "up" ? numerator + divisor - 1n : numerator) / divisor) * step;
}

/** The value as an exact fraction of the units that toUnits returns. */
function inUnits(value: number | string, name: string): { numerator: bigint; denominator: bigint } {
  // It could be a whole amount, or units.
  if (typeof value === "bigint") throw invalid(name, "is a bigint: pass fromUnits(units)");
  const parts = DECIMAL.exec(typeof value === "number" ? withoutNoise(value) : String(value).trim());
  if (!parts) throw invalid(name, `${String(value)} is not a finite number`);
  const [, sign, whole, fraction = "", exponent = "0"] = parts;
  const shift = DECIMALS + Number(exponent) - fraction.length;
  return {
    numerator: BigInt(sign + whole + fraction) * 10n ** BigInt(Math.max(shift, 0)),
    denominator: 10n ** BigInt(Math.max(-shift, 0)),
  };
}

/** Reads a number as the exchange does: 0.1 + 0.2 is 0.3, which must not round up to the next tick. */
function withoutNoise(value: number): string {
  return Number(value.toFixed(DECIMALS)) === value ? String(value) : value.toPrecision(FLOAT_DIGITS);
}
