import { skipUnless } from '../support/skip.ts';

/**
 * The values of `CONFORMANCE`. Each includes the ones before it.
 *
 * - unset: the gate compares with the recordings in `test/golden`, and the soak with real servers.
 * - `timing`: also compare expiry times, which needs an idle machine. `npm run conformance`.
 * - `record`: also write the real servers' responses to `test/golden`.
 */
const MODES = ['', 'timing', 'record'];

const mode = process.env['CONFORMANCE'] ?? '';
if (!MODES.includes(mode))
  throw new Error(`CONFORMANCE=${mode} is not a mode. Use timing or record.`);

export const IS_RECORDING = mode === 'record';

/** Test options for a comparison that measures wall-clock time. */
export const REAL_TIMING = skipUnless(
  mode !== '',
  'measures wall-clock time: run `npm run conformance` on an idle machine',
);

/**
 * Test options for a comparison that a stalled machine can spoil, because a key or a session then
 * expires early. The inputs are fixed, so a real difference fails every attempt.
 */
export const RETRY_AFTER_STALL = { retry: 3 };
