import type { Risk } from '../../kit/protocol.ts';
import { BELIEF_PROPERTIES, listDelayRisks } from '../common/index.ts';
import type { ZookeeperConfig } from './config.ts';

const SILENT_EXPIRY: Risk = {
  settings: ['checkBelief'],
  reason: 'a session may expire while its holder still receives responses (checkBelief: true)',
  properties: BELIEF_PROPERTIES,
  isTraced: true,
  isRare: true,
};

export function listRisks(config: ZookeeperConfig): Risk[] {
  const orphans = (['guid', 'guaranteedDelete'] as const)
    .filter((setting) => !config[setting])
    .map((setting) => ({
      settings: [setting],
      reason: `a lost message leaves a znode that blocks the queue (${setting}: false)`,
      properties: ['no-orphan', 'liveness'],
    }));
  return [
    ...listDelayRisks(config, config.sessionTimeoutUs),
    ...(config.checkBelief ? [SILENT_EXPIRY] : []),
    ...orphans,
  ];
}
