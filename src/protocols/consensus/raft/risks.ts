import { selectFaults } from '../../../sim/index.ts';
import type { Risk } from '../../kit/protocol.ts';
import { listClientRisks, STALE_READ_PROPERTIES } from '../key-value/index.ts';
import { allowsStaleReads, type RaftConfig } from './config.ts';
import { protectsLeaders } from './ghost/disturbance.ts';

/** The random faults let two clocks drift apart by 20%. */
const MIN_DRIFT_PPM = 200_000;
/** Fewer entries for each round trip would be less than the clients' retries add. */
const MIN_UNPIPELINED_ENTRIES = 8;

export function listRisks(config: RaftConfig): Risk[] {
  const { reads, clockDriftPpm, reconfigureEveryUs, reconfigure } = config;
  const risks = listClientRisks(config, allowsStaleReads(config));
  if (reads === 'lease')
    risks.push({
      settings: [],
      reason: 'a leader whose clock stops keeps its lease (reads: lease)',
      properties: STALE_READ_PROPERTIES,
      assumption: 'clocks do not stop',
      faults: selectFaults(['freezes-clock']),
      isRare: true,
    });
  if (reads === 'lease' && clockDriftPpm < MIN_DRIFT_PPM)
    risks.push({
      settings: ['clockDriftPpm'],
      reason: `a lease outlasts its leader if clocks drift further, and random faults let them drift apart by 20% (clockDriftPpm: ${clockDriftPpm})`,
      properties: STALE_READ_PROPERTIES,
      assumption: 'clocks are accurate',
      faults: selectFaults(['drifts-clock']),
    });
  if ((reconfigureEveryUs > 0 || reconfigure.length > 0) && !protectsLeaders(config))
    risks.push({
      settings: ['preVote', 'reconfigureEvery', 'reconfigure'],
      reason: 'a removed server may depose every leader (preVote: false)',
      properties: ['terms-settle', 'logs-converge', 'leader-within-bound', 'liveness'],
      isTraced: true,
      isRare: true,
    });
  return [...risks, ...listSlowdowns(config)];
}

/** Each of these pairs of settings can keep a cluster from catching up in time. */
function listSlowdowns(config: RaftConfig): Risk[] {
  const { reads, backtracking, sessionExpiryUs, pipeline, entriesPerAppend } = config;
  const hasShortSessions = sessionExpiryUs > 0 && sessionExpiryUs < config.attemptTimeoutUs;
  const pairs = [
    [reads === 'log' && backtracking === 'slow', 'reads', 'backtracking'],
    [reads === 'log' && hasShortSessions, 'reads', 'sessionExpiry'],
    [!pipeline && entriesPerAppend < MIN_UNPIPELINED_ENTRIES, 'pipeline', 'entriesPerAppend'],
  ] as const;
  return pairs
    .filter(([applies]) => applies)
    .map(([, ...settings]) => ({
      settings,
      reason: `${settings.join(' and ')} together make recovery slow`,
      properties: ['liveness', 'logs-converge'],
      isRare: true,
    }));
}
