import type { Simulation } from '../engine/simulation.ts';
import type { EffectCounter } from '../network/link.ts';
import type { ConnectionScope } from './connection-faults.ts';
import type { KeyValues } from './fault-keys.ts';
import type { ContextKey } from '../engine/run-context.ts';

/** An active `error-responses` fault. The mock counts the requests that it refuses in `effect`. */
export interface MockError {
  readonly scope: ConnectionScope;
  readonly status: number;
  readonly retryAfterUs: number;
  readonly retryAfterFormat: KeyValues['retry-after format'];
  readonly effect: EffectCounter;
}

const MOCK_ERRORS: ContextKey<Set<MockError>> = Symbol('mock errors');

/** Returns the active faults, in the order in which they started. They outlast a mock's restart. */
export function getMockErrors(simulation: Simulation): Set<MockError> {
  return simulation.context.getOrCreate(MOCK_ERRORS, () => new Set<MockError>());
}
