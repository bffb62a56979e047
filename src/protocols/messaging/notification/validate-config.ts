import { ConfigError } from '../../kit/protocol.ts';
import type { NotificationConfig } from './config.ts';
import { holdUs } from './schedule.ts';
import { countServers } from './roles.ts';

/** @throws ConfigError if the keys contradict each other or the topology */
export function validateConfig(config: NotificationConfig, serverCount: number): void {
  validateSchedule(config);
  validateStorage(config);
  validateClaimLease(config);
  validateTopology(config, serverCount);
}

/** A retry without a delay, as in [15s, 0s], is pointless. */
function validateSchedule({ scheduleUs }: NotificationConfig): void {
  const position = scheduleUs.findIndex((pauseUs, index) => index > 0 && pauseUs === 0);
  if (position > 0)
    throw new ConfigError(
      'schedule',
      `call ${position + 1} follows call ${position} without a delay, so an unreachable B would miss both`,
      'use 0s only for the first call, for example [0s, 15s, 30s]',
    );
}

function validateStorage({ notifiers, storage }: NotificationConfig): void {
  if (notifiers > 1 && storage !== 'shared')
    throw new ConfigError(
      'notifiers',
      `${notifiers} notifiers with separate tables cannot see each other's claims and deliveries`,
      'set `storage: shared`, and list a database after A in the topology',
    );
}

function validateClaimLease(config: NotificationConfig): void {
  if (config.storage !== 'shared' || holdUs(config) > config.callTimeoutUs) return;
  const { callTimeoutUs, clockDrift } = config;
  const minUs = Math.ceil((callTimeoutUs * (1 + clockDrift)) / (1 - clockDrift)) + 1_000;
  throw new ConfigError(
    'claimLease',
    `a claim of ${config.claimLeaseUs / 1_000}ms may expire during its call: callTimeout is ${callTimeoutUs / 1_000}ms, and clocks may drift by ${clockDrift * 100}%`,
    `write at least ${Math.ceil(minUs / 1_000)}ms, or reduce callTimeout`,
  );
}

function validateTopology(config: NotificationConfig, serverCount: number): void {
  const count = countServers(config);
  if (serverCount === count) return;
  const { notifiers, receivers, storage } = config;
  const order = [
    'A',
    ...(storage === 'shared' ? ['the database'] : []),
    notifiers === 1 ? 'the notifier' : `the ${notifiers} notifiers`,
    receivers === 1 ? 'B' : `the ${receivers} receivers`,
  ];
  throw new ConfigError(
    'topology',
    `notification needs ${count} servers with this configuration, not ${serverCount}`,
    `list them in this order: ${order.join(', ')}`,
  );
}
