import type { Surroundings, Wait } from '../../kit/protocol.ts';
import { repetitions, wait } from '../../kit/waits.ts';
import type { TccConfig } from './config.ts';

/** A chance that is not counted with. */
const RARE = 1e-6;

/** Work that was cut off is cancelled, and the second phase is repeated until every service has answered it. */
export function recovery(config: TccConfig, around: Surroundings): readonly Wait[] {
  const failures = statementFailures(config.statementErrorPercent);
  return [
    wait('tryTimeout', config.tryTimeoutUs),
    wait('retryMax', config.retryMaxUs, repetitions(around) + failures),
    wait('attemptTimeout', config.attemptTimeoutUs, repetitions(around) + failures),
  ];
}

/** How often in a row a statement may fail by chance. */
function statementFailures(percent: number): number {
  let failures = 0;
  for (let chance = 1; percent > 0 && chance > RARE; chance *= percent / 100) failures += 1;
  return failures;
}
