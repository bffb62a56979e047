import type { RecoveryContext, Wait } from '../../kit/protocol.ts';
import { countAttempts, wait } from '../../kit/waits.ts';
import type { TccConfig } from './config.ts';

/** Probabilities below this value are ignored. */
const MIN_PROBABILITY = 1e-6;

/**
 * Interrupted transactions are cancelled, and the second phase is retried until every service has
 * responded.
 */
export function recovery(config: TccConfig, context: RecoveryContext): readonly Wait[] {
  const failures = statementFailures(config.statementErrorPercent);
  return [
    wait('tryTimeout', config.tryTimeoutUs),
    wait('retryMax', config.retryMaxUs, countAttempts(context) + failures),
    wait('attemptTimeout', config.attemptTimeoutUs, countAttempts(context) + failures),
  ];
}

/** Returns the longest run of random statement failures that has a non-negligible probability. */
function statementFailures(percent: number): number {
  let failures = 0;
  for (
    let probability = 1;
    percent > 0 && probability > MIN_PROBABILITY;
    probability *= percent / 100
  )
    failures += 1;
  return failures;
}
