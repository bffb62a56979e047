import { skipUnless } from '../support/skip.ts';

/**
 * The values of `CONFORMANCE`. Each includes the ones before it.
 *
 * - unset: compare with the recordings in `test/golden`, and with some servers if installed.
 * - `compare`: compare with real servers, and fail if one is missing. `.ci/run` sets this.
 * - `timing`: also compare expiry times, which needs an idle machine. `npm run conformance`.
 * - `record`: also write the real servers' answers to `test/golden`.
 */
const MODES = ['', 'compare', 'timing', 'record'];

const mode = process.env['CONFORMANCE'] ?? '';
const level = MODES.indexOf(mode);
if (level === -1)
  throw new Error(`CONFORMANCE=${mode} is not a mode. Use compare, timing or record.`);

export const IS_COMPARING = level >= MODES.indexOf('compare');
export const IS_RECORDING = mode === 'record';

/** Test options for a comparison with a real server. */
export const REAL_SERVER = skipUnless(IS_COMPARING, 'needs a real server: set CONFORMANCE=compare');

/** Test options for a comparison that measures wall-clock time. */
export const REAL_TIMING = skipUnless(
  level >= MODES.indexOf('timing'),
  'measures wall-clock time: run `npm run conformance` on an idle machine',
);

/**
 * Test options for a comparison that a stalled machine can spoil, because a key or a session then
 * expires early. The inputs are fixed, so a real difference fails every attempt.
 */
export const REAL_SERVER_WITH_EXPIRY = { ...REAL_SERVER, retry: 3 };
