import { KEEP_ALIVE_DEFAULTS, type KeepAlive } from '../../sim/tcp/tcp-options.ts';
import type { Endpoint } from './endpoints.ts';

/** Redis' `anetKeepAlive`: a dead client is dropped after twice `tcp-keepalive`. 0 turns it off. */
export function getRedisKeepAlive(idleS: number): KeepAlive | null {
  if (idleS === 0) return null;
  const intervalS = Math.max(1, Math.floor(idleS / 3));
  return { idleUs: idleS * 1_000_000, intervalUs: intervalS * 1_000_000, probes: 3 };
}

/** etcd's listener sets a keep-alive period of 30 s, which Go uses for both times. */
export const ETCD_KEEP_ALIVE: KeepAlive = {
  ...KEEP_ALIVE_DEFAULTS,
  idleUs: 30_000_000,
  intervalUs: 30_000_000,
};

/**
 * How each database probes idle clients by default. RabbitMQ and ZooKeeper send no probes, and
 * Kafka closes an idle connection long before its first one.
 */
export const DATABASE_KEEP_ALIVE: Readonly<Partial<Record<Endpoint['kind'], KeepAlive | null>>> = {
  redis: getRedisKeepAlive(300),
  postgres: KEEP_ALIVE_DEFAULTS,
  mysql: KEEP_ALIVE_DEFAULTS,
  // mongod lowers the system's times to these (`setSocketKeepAliveParams`).
  mongodb: { ...KEEP_ALIVE_DEFAULTS, idleUs: 300_000_000, intervalUs: 1_000_000 },
};
