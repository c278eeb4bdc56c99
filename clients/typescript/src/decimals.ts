// Exact arithmetic: amounts have 8 decimals, and JavaScript's numbers cannot hold them all.
export const DECIMALS = 8;

/** "1.5" is 150000000n. */
export function toUnits(amount: string): bigint {
  const parts = /^(-?\d+)(?:\.(\d{1,8})0*)?$/.exec(amount);
  if (!parts) throw new RangeError(`"${amount}" is not a decimal number with at most ${DECIMALS} decimals`);
  return BigInt(parts[1] + (parts[2] ?? "").padEnd(DECIMALS, "0"));
}

/** 150000000n is "1.5". */
export function fromUnits(units: bigint): string {
  const digits = String(units < 0n ? -units : units).padStart(DECIMALS + 1, "0");
  return `${units < 0n ? "-" : ""}${digits.slice(0, -DECIMALS)}.${digits.slice(-DECIMALS)}`.replace(/\.?0*$/, "");
}
