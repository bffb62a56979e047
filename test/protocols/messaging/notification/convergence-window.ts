import type { NotificationConfig } from '../../../../src/protocols/messaging/notification/config.ts';
import {
  maxPauseUs,
  minSpacingUs,
} from '../../../../src/protocols/messaging/notification/schedule.ts';

/**
 * Returns the convergence window: the maximum true time from A's commit until B applies the fact,
 * if B comes back `awayUs` after the commit and nothing else fails. A call that may have been too
 * early is followed by the next one. Returns Infinity if all calls may be too early.
 */
export function convergenceWindowUs(
  config: NotificationConfig,
  awayUs: number,
  messageUs: number,
  syncUs: number,
): number {
  const slow = 1 / (1 - config.clockDrift);
  const shared = config.storage === 'shared';
  // The row is written on arrival and found by the next poll. The attempt is fsynced before its
  // call is sent.
  const recordedUs = (shared ? 2 : 1) * (messageUs + syncUs);
  const polledUs = config.pollEveryUs * slow + (shared ? 2 * messageUs : 0) + syncUs;
  const settledUs = shared ? config.callTimeoutUs * slow + messageUs + syncUs : 0;
  let earliestUs = 0;
  let latestUs = recordedUs;
  let windowUs = 0;
  for (const [attempt] of config.scheduleUs.entries()) {
    const sinceUs = attempt === 0 ? latestUs : Math.min(latestUs, awayUs) + settledUs;
    const stepUs = maxPauseUs(config, attempt) * slow + polledUs;
    windowUs = Math.max(windowUs, sinceUs + stepUs + messageUs + syncUs);
    earliestUs += minSpacingUs(config, attempt);
    if (earliestUs >= awayUs) return Math.ceil(windowUs);
    latestUs += (attempt === 0 ? 0 : settledUs) + stepUs;
  }
  return Infinity;
}
