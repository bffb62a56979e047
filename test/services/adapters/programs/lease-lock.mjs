// The template's lease, with the variant or mistake that VARIANT names.
import { acquire } from '../../../../templates/adapters/lock/lease.mjs';

const VARIANTS = {
  correct: (work, { isValid, token }) => work({ isHeld: isValid, token }),
  'token only': (work, { token }) => work({ token: String(token) }),
  'never notices': (work) => work(),
  'equal tokens': (work) => work({ token: 1n }),
  'falling tokens': (work, { token }) => work({ token: 1000 - token }),
  'not awaited': (work) => void setTimeout(work, 100),
  twice: (work) => Promise.all([work(), work()]),
  signal: (work) => work(new AbortController().signal),
  misspelled: (work, { isValid }) => work({ isValid }),
  'boolean isHeld': (work) => work({ isHeld: true }),
  'async isHeld': (work) => work({ isHeld: async () => true }),
  'release typo': (work, lease) => VARIANTS.correct(work, lease).then(() => lease.unlock()),
  'release fails': (work, lease) =>
    VARIANTS.correct(work, lease).then(() => Promise.reject(new Error('NOSCRIPT'))),
  'missing token': (work) => work({ token: undefined }),
};

export function client({ servers, timeoutMs }) {
  const { VARIANT } = process.env;
  if (VARIANT === 'no withLock') return {};
  return {
    async withLock(key, work) {
      const lease = await acquire(servers[0], key, VARIANT === 'no expiry' ? 1e9 : timeoutMs);
      if (lease === null) return;
      await (VARIANTS[VARIANT] ?? VARIANTS.correct)(work, lease);
      await lease.release();
    },
  };
}
