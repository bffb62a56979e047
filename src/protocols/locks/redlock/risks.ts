import { MAX_STEP_US, selectFaults } from '../../../sim/index.ts';
import type { Risk } from '../../kit/protocol.ts';
import {
  BELIEF_PROPERTIES,
  DATA_PROPERTIES,
  listDelayRisks,
  reliesOnLeases,
} from '../common/index.ts';
import { getDriftMarginUs, isDurable, type RedlockConfig } from './config.ts';

const CLOCK_JUMPS = selectFaults(['jumps-clock', 'hits-servers']);
const CLOCK_STEPS = selectFaults(['steps-clock', 'hits-servers']);
/** The random faults let two clocks drift apart by 20%. */
const SAFE_DRIFT_PPM = 250_000;
const GRANT = 'mutual-exclusion-grant';

export function listRisks(config: RedlockConfig): Risk[] {
  return [
    ...listDelayRisks(config, config.ttlUs),
    ...listRestartRisks(config),
    ...listClockRisks(config),
    ...(config.redis.memory.maxBytes > 0 && config.maxmemoryPolicy !== 'noeviction'
      ? [
          {
            settings: ['maxmemoryPolicy'],
            reason: `a full server may evict a lock (maxmemoryPolicy: ${config.maxmemoryPolicy})`,
            properties: [GRANT, 'token-monotone', ...BELIEF_PROPERTIES, ...DATA_PROPERTIES],
          },
        ]
      : []),
    {
      settings: [],
      reason: 'servers that missed a release grant no lock until it expires',
      properties: ['liveness'],
      isTraced: true,
      isRare: true,
    },
  ];
}

function listRestartRisks(config: RedlockConfig): Risk[] {
  const { ttlUs, restartDelayUs, failover, fence } = config;
  const waitsForExpiry = restartDelayUs >= ttlUs + getDriftMarginUs(config);
  const properties = [GRANT, 'token-monotone', ...BELIEF_PROPERTIES, ...DATA_PROPERTIES];
  const restart = {
    assumption: 'servers do not crash',
    faults: selectFaults(['restarts', 'hits-servers', '!fails-fsync']),
  } as const;
  const risks: Risk[] = [];
  if (failover)
    risks.push({
      settings: ['replication'],
      reason: 'a replica that takes over may lack a lock (replication: async)',
      properties,
    });
  if (isDurable(config)) return risks;
  if (!waitsForExpiry)
    risks.push({
      ...restart,
      settings: ['aof', 'save', 'restartDelay'],
      reason: 'a restarted server may have lost a lock, and grants it again (aof, restartDelay)',
      properties,
    });
  else if (fence !== 'none')
    risks.push({
      ...restart,
      settings: ['aof', 'save'],
      reason: 'a restarted server may have lost its counter of fencing tokens (aof)',
      properties: ['token-monotone', ...DATA_PROPERTIES],
    });
  return risks;
}

/** A clock that runs ahead ends a lease early. Fencing protects the resource, but not the belief. */
function listClockRisks(config: RedlockConfig): Risk[] {
  const { serverClock, driftPpm, ttlUs, holdUs } = config;
  const isWall = serverClock === 'wall';
  const properties = [GRANT, ...BELIEF_PROPERTIES, ...DATA_PROPERTIES];
  const risks: Risk[] = [];
  if (isWall && reliesOnLeases(config))
    risks.push({
      settings: ['serverClock'],
      reason: 'a lock expires early if the clock of its server jumps (serverClock: wall)',
      properties,
      assumption: 'clocks do not jump',
      faults: ttlUs - holdUs[1] > MAX_STEP_US ? CLOCK_JUMPS : CLOCK_STEPS,
    });
  if (isWall || driftPpm < SAFE_DRIFT_PPM)
    risks.push({
      settings: [isWall ? 'serverClock' : 'driftPpm'],
      reason: 'a clock may gain more than the drift margin (driftPpm, serverClock)',
      properties: ['validity-at-return', GRANT, 'token-monotone'],
      isTraced: true,
      isRare: true,
    });
  if (driftPpm === 0 && reliesOnLeases(config))
    risks.push({
      settings: ['driftPpm'],
      reason: 'a lock expires early on any clock that runs fast (driftPpm: 0)',
      properties,
      assumption: 'clocks are accurate',
      faults: selectFaults(['drifts-clock']),
    });
  return risks;
}
