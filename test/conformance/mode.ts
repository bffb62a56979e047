/**
 * The gate compares with the recordings in `test/golden`, and the release check with real servers.
 * With `CONFORMANCE=record`, the latter also writes their responses to `test/golden`.
 */
const mode = process.env['CONFORMANCE'] ?? '';
if (!['', 'record'].includes(mode))
  throw new Error(`CONFORMANCE=${mode} is not a mode. Use record.`);

export const IS_RECORDING = mode === 'record';

/**
 * Test options for a comparison that a stalled machine can spoil, because a key or a session then
 * expires early. The inputs are fixed, so a real difference fails every attempt.
 */
export const RETRY_AFTER_STALL = { retry: 3 };
