import { BREAKER_PRESETS } from '../../resilience/breaker-presets.ts';
import { EJECTION_PRESETS } from '../../resilience/outlier-ejection.ts';
import type { RecoveryContext, Wait } from '../kit/protocol.ts';
import { countFinalReads, wait } from '../kit/waits.ts';
import type { TiersConfig } from './config.ts';

/**
 * After the faults end, open circuit breakers and ejected servers take time to return to service.
 */
export function recovery(
  { timeoutUs, tiers }: TiersConfig,
  context: RecoveryContext,
): readonly Wait[] {
  const calls = Object.entries(tiers).flatMap(([tier, { asks }]) =>
    Object.entries(asks).map(([callee, call]) => ({ name: `${tier} calls ${callee}`, call })),
  );
  return [
    ...calls.flatMap(({ name, call: { breaker, ejection } }) => [
      ...(breaker === 'none' ? [] : [wait(`${name}: breaker`, BREAKER_PRESETS[breaker].openUs)]),
      ...(ejection === 'none'
        ? []
        : [wait(`${name}: ejection`, EJECTION_PRESETS[ejection].baseUs)]),
    ]),
    wait('timeout', timeoutUs, 1 + countFinalReads(context)),
  ];
}
