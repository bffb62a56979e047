import type { Call, Model } from './model.ts';

/**
 * A lock without an owner. `acquire` requires it to be free, and `release` requires it to be held.
 */
export const mutex: Model<boolean> = {
  name: 'mutex',
  functions: ['acquire', 'lock', 'release', 'unlock'],
  init: () => false,
  identity: String,
  step: (held, call) => (isAcquire(call) === held ? undefined : !held),
};

/** The current holder (null if the lock is free) and the highest fencing token issued. */
interface LockState {
  readonly holder: number | string | null;
  readonly token: number | bigint;
}

/**
 * A lock that only its holder can release. If `acquire` returns a number, it is a fencing token and
 * must exceed all earlier tokens.
 */
export const lock: Model<LockState> = {
  name: 'lock',
  functions: mutex.functions,
  byProcess: true,
  init: () => ({ holder: null, token: -Infinity }),
  identity: (state) => `${state.holder ?? ''}/${typeof state.holder}/${state.token}`,
  step(state, call) {
    if (!isAcquire(call))
      return state.holder === call.process ? { holder: null, token: state.token } : undefined;
    if (state.holder !== null) return undefined;
    if (typeof call.output !== 'number' && typeof call.output !== 'bigint')
      return { holder: call.process, token: state.token };
    return call.output > state.token ? { holder: call.process, token: call.output } : undefined;
  },
};

function isAcquire(call: Call): boolean {
  return call.f === 'acquire' || call.f === 'lock';
}
