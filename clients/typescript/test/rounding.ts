import assert from "node:assert/strict";
import { afterEach, describe, it } from "node:test";
import { type api, fromUnits, roundPrice, roundQuantity, toUnits } from "unidatum";
import { bid, cancelAll, client, symbol } from "./setup.ts";

const marketWith = (step: string) => ({ tick_size: step, lot_size: step }) as api.Symbol;
const refused = (message: RegExp) => ({ code: "INVALID_FIELD", message });

function assertRounds(value: number | string, step: string, down: string, up: string): void {
  const market = marketWith(step);
  const rounded = [roundQuantity(market, value), roundPrice(market, "buy", value), roundPrice(market, "sell", value)];
  assert.deepEqual(rounded, [down, down, up], `${value} in steps of ${step}`);
}

describe("rounding", () => {
  afterEach(cancelAll);

  it("goes down for quantities and bids, and up for asks", () => {
    assertRounds(100 / 3001.7, "0.0001", "0.0333", "0.0334");
    assertRounds(1.005, "0.01", "1", "1.01");
    assertRounds(7.3, "0.25", "7.25", "7.5");
    assertRounds(1234, "100", "1200", "1300");
    assertRounds(1.55e-7, "0.00000001", "0.00000015", "0.00000016");
    assertRounds(" 1.2345E+2 ", "0.1", "123.4", "123.5");
    assertRounds(".55", "0.1", "0.5", "0.6");
  });

  it("takes the noise of a number for no step", () => {
    assertRounds(0.1 + 0.2, "0.01", "0.3", "0.3");
    assertRounds(0.3 - 0.1, "0.01", "0.2", "0.2");
    assertRounds(4.35 * 100, "1", "435", "435");
    assertRounds(1e-7, "0.00000001", "0.0000001", "0.0000001");
    assertRounds(12345678.12345678, "0.00000001", "12345678.12345678", "12345678.12345678");
  });

  it("keeps every digit of a string", () => {
    assertRounds(`0.2${"9".repeat(60)}`, "0.01", "0.29", "0.3");
    assertRounds(`0.3${"0".repeat(60)}1`, "0.01", "0.3", "0.31");
    assertRounds("92233720368.54775807", "0.00000001", "92233720368.54775807", "92233720368.54775807");
  });

  it("finds the neighbouring multiples of random amounts", () => {
    let seed = 130;
    const random = (bound: number) => (seed = (seed * 48271) % 2147483647) % bound;
    for (let i = 0; i < 2000; i++) {
      const step = BigInt([1, 5, 25][random(3)] * 10 ** random(8));
      const down = BigInt(1 + random(1_000_000)) * step;
      const excess = BigInt(random(2) * random(Number(step)));
      const text = fromUnits(down + excess);
      for (const value of [text, Number(text)]) {
        assertRounds(value, fromUnits(step), fromUnits(down), fromUnits(excess ? down + step : down));
      }
    }
  });

  it("gives a quantity of 0, but no price of 0", () => {
    const market = marketWith("0.01");
    assert.deepEqual([1e-7, 5e-324, -0].map((value) => roundQuantity(market, value)), ["0", "0", "0"]);
    assert.equal(roundPrice(market, "sell", 1e-7), "0.01");
    assert.throws(() => roundPrice(market, "buy", 1e-7), refused(/price 1e-7 is below the tick 0.01/));
  });

  it("names what it cannot round", () => {
    const market = marketWith("0.01");
    for (const value of [NaN, Infinity, "", ".", "1,5", "0x10", "1e999999999", null, undefined, true] as never[]) {
      assert.throws(() => roundQuantity(market, value), refused(/quantity .* is not a finite number/));
    }
    for (const value of [-1e-12, "-1", 1e21, "92233720368.54775808"]) {
      assert.throws(() => roundPrice(market, "sell", value), refused(/price .* is not between 0 and/));
    }
    assert.throws(() => roundQuantity(market, toUnits("1") as never), refused(/is a bigint/));
    assert.throws(() => roundPrice(market, "BUY" as never, 1), refused(/side BUY is neither/));
  });

  it("makes an order that the exchange accepts", async () => {
    const market = (await client.listSymbols()).symbols.find((one) => one.symbol === symbol)!;
    const order = await client.placeOrder({ ...bid, quantity: roundQuantity(market, 10 / 3), price: roundPrice(market, "buy", 0.1 / 3) });
    assert.deepEqual([order.quantity, order.price], ["3.33333", "0.03"]);
  });
});
