import type { RandomStream } from '../../../sim/index.ts';
import type { NotificationConfig } from './config.ts';

type Schedule = Pick<NotificationConfig, 'scheduleUs' | 'callTimeoutUs' | 'jitter' | 'clockDrift'>;

/** Returns the delay after `attempts` calls: before the next call, or before giving up. */
function pauseAfterUs(
  { scheduleUs, callTimeoutUs }: Pick<Schedule, 'scheduleUs' | 'callTimeoutUs'>,
  attempts: number,
): number {
  return scheduleUs[attempts] ?? callTimeoutUs;
}

/** Returns that delay with jitter, so that calls that failed together are not retried together. */
export function samplePauseUs(config: Schedule, attempts: number, stream: RandomStream): number {
  const pauseUs = pauseAfterUs(config, attempts);
  const widthUs = Math.floor(pauseUs * config.jitter);
  return widthUs === 0 ? pauseUs : stream.between(pauseUs - widthUs, pauseUs + widthUs);
}

/**
 * Returns the minimum true time between two calls, given the jitter and the fastest allowed clock.
 */
export function minSpacingUs(config: Schedule, attempts: number): number {
  const shortestUs = pauseAfterUs(config, attempts) * (1 - config.jitter);
  // Each of the two clock readings is rounded by less than 1 µs.
  return Math.max(0, Math.floor(shortestUs / (1 + config.clockDrift)) - 2);
}

/** Returns the maximum delay, on the clock of the node that runs the schedule. */
export function maxPauseUs(config: Schedule, attempts: number): number {
  return Math.ceil(pauseAfterUs(config, attempts) * (1 + config.jitter));
}

/**
 * Returns how long a notifier may rely on a claim, on its own clock and from its request. This is
 * shorter than the lease even if the database's clock is as fast, and the notifier's as slow, as
 * `clockDrift` allows.
 */
export function holdUs({
  claimLeaseUs,
  clockDrift,
}: Pick<NotificationConfig, 'claimLeaseUs' | 'clockDrift'>): number {
  return Math.floor((claimLeaseUs * (1 - clockDrift)) / (1 + clockDrift));
}
