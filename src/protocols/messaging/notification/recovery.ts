import type { RecoveryContext, Wait } from '../../kit/protocol.ts';
import { countAttempts, wait } from '../../kit/waits.ts';
import type { NotificationConfig } from './config.ts';

/** A notification may need its whole schedule before B acknowledges it or an alert is raised. */
export function recovery(config: NotificationConfig, context: RecoveryContext): readonly Wait[] {
  const { scheduleUs, jitter, clockDrift } = config;
  const calls = scheduleUs.length;
  const pausesUs = scheduleUs.reduce((sum, pauseUs) => sum + pauseUs, 0);
  const shared = config.storage === 'shared';
  return [
    wait('schedule', Math.ceil(pausesUs * (1 + jitter) * (1 + clockDrift))),
    wait('callTimeout', config.callTimeoutUs, calls + 1),
    wait('pollEvery', config.pollEveryUs, calls + 1),
    wait('claimLease', shared ? config.claimLeaseUs : 0, 2),
    wait('republish', config.republishUs, 1 + countAttempts(context)),
    wait('reconcileEvery', config.reconcileEveryUs, 1 + countAttempts(context)),
    wait('attemptTimeout', config.attemptTimeoutUs, countAttempts(context)),
  ];
}
