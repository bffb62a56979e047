// Recognizes the results that only services have, without loading the checks that produce them.

import { WORKS_WITHOUT_FAULTS } from '../model/resilience-checks.ts';
import type { PropertyResult } from './run-result.ts';

/**
 * The metric that counts the responses received by clients, or by services if there are no clients.
 */
export const RESPONSES_METRIC = 'requests-answered';

/** The kinds of an outage. */
export const EXITS = 'exits';
export const DOES_NOT_LISTEN = 'does not listen';

/** The `procedure` of the properties that come from `invariants`. */
export const PROCEDURES = {
  atEnd: 'invariant at the end',
  eventually: 'invariant with a deadline',
  sometimes: 'invariant across a campaign',
} as const;

export function isUserInvariant({ procedure }: Pick<PropertyResult, 'procedure'>): boolean {
  return Object.values<string>(PROCEDURES).includes(procedure);
}

export function isSometimes({ procedure }: Pick<PropertyResult, 'procedure'>): boolean {
  return procedure === PROCEDURES.sometimes;
}

/** Whether the property reports a service that is unavailable even without faults. */
export function isFaultFreeOutage({ name, anomaly }: PropertyResult): boolean {
  const isOutage = [EXITS, DOES_NOT_LISTEN].some(
    (ending) => anomaly?.kind.endsWith(ending) === true,
  );
  return name === WORKS_WITHOUT_FAULTS && isOutage;
}
