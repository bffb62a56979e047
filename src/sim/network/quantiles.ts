/**
 * Quantile tables of the exponential and normal distributions. `Math.log` and `Math.exp` may differ
 * in the last digit between engines, so the tables use only the four basic operations, which IEEE
 * 754 defines exactly.
 */

/**
 * Number of cells per table. A sample picks one cell, so it costs one draw and needs no
 * interpolation.
 */
export const QUANTILE_CELLS = 4096;

const LN_2 = 0.6931471805599453;

/** Computes e^x by argument reduction and a Taylor series. */
export function exponential(x: number): number {
  let halvings = 0;
  let reduced = x;
  while (reduced > 0.125 || reduced < -0.125) {
    reduced /= 2;
    halvings += 1;
  }
  let term = 1;
  let sum = 1;
  for (let n = 1; n <= 12; n += 1) {
    term = (term * reduced) / n;
    sum += term;
  }
  for (; halvings > 0; halvings -= 1) sum *= sum;
  return sum;
}

/** Computes ln(x) for x > 0 as k ln 2 + 2 artanh((m - 1) / (m + 1)), where x = m * 2^k. */
export function naturalLog(x: number): number {
  let mantissa = x;
  let exponent = 0;
  for (; mantissa >= 1.5; exponent += 1) mantissa /= 2;
  for (; mantissa < 0.75; exponent -= 1) mantissa *= 2;
  const ratio = (mantissa - 1) / (mantissa + 1);
  let power = ratio;
  let sum = 0;
  for (let n = 1; n <= 25; n += 2) {
    sum += power / n;
    power *= ratio * ratio;
  }
  return exponent * LN_2 + 2 * sum;
}

/** Computes the standard normal CDF by a power series, for |z| <= 4.5. */
function normalCdf(z: number): number {
  let term = z;
  let sum = z;
  for (let n = 3; n < 200; n += 2) {
    term = (term * z * z) / n;
    sum += term;
  }
  return 0.5 + sum * exponential((-z * z) / 2) * 0.3989422804014327;
}

function midpoint(cell: number): number {
  return (cell + 0.5) / QUANTILE_CELLS;
}

/**
 * Tables are computed lazily, because most runs use neither. They are constant, so runs can share
 * them.
 */
// eslint-disable-next-line determinism/no-module-state
const tables = new Map<() => Float64Array, Float64Array>();

function getTable(compute: () => Float64Array): Float64Array {
  let table = tables.get(compute);
  if (table === undefined) {
    table = compute();
    tables.set(compute, table);
  }
  return table;
}

/**
 * Returns the quantiles of the exponential distribution with mean 1, at the midpoint of each cell.
 */
export const exponentialQuantiles = (): Float64Array => getTable(computeExponential);

/** Returns the quantiles of the standard normal distribution, at the midpoint of each cell. */
export const normalQuantiles = (): Float64Array => getTable(computeNormal);

function computeExponential(): Float64Array {
  const table = new Float64Array(QUANTILE_CELLS);
  for (let cell = 0; cell < QUANTILE_CELLS; cell += 1)
    table[cell] = -naturalLog(1 - midpoint(cell));
  return table;
}

/** Inverts the CDF by bisection for the upper half, and mirrors it for the lower half. */
function computeNormal(): Float64Array {
  const table = new Float64Array(QUANTILE_CELLS);
  let low = 0;
  for (let cell = QUANTILE_CELLS / 2; cell < QUANTILE_CELLS; cell += 1) {
    const wanted = midpoint(cell);
    let high = 4.5;
    for (let round = 0; round < 45; round += 1) {
      const middle = (low + high) / 2;
      if (normalCdf(middle) < wanted) low = middle;
      else high = middle;
    }
    table[cell] = low;
    table[QUANTILE_CELLS - 1 - cell] = -low;
  }
  return table;
}
