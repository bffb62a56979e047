import type { Surroundings, Wait } from '../../kit/protocol.ts';
import { repetitions, wait } from '../../kit/waits.ts';
import type { TccConfig } from './config.ts';

/** Probabilities below this value are ignored. */
const RARE = 1e-6;

/**
 * Interrupted transactions are cancelled, and the second phase is retried until every service has
 * responded.
 */
export function recovery(config: TccConfig, around: Surroundings): readonly Wait[] {
  const failures = statementFailures(config.statementErrorPercent);
  return [
    wait('tryTimeout', config.tryTimeoutUs),
    wait('retryMax', config.retryMaxUs, repetitions(around) + failures),
    wait('attemptTimeout', config.attemptTimeoutUs, repetitions(around) + failures),
  ];
}

/** Returns the longest run of random statement failures that has a non-negligible probability. */
function statementFailures(percent: number): number {
  let failures = 0;
  for (let chance = 1; percent > 0 && chance > RARE; chance *= percent / 100) failures += 1;
  return failures;
}
