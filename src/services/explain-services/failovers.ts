import { Primaries, type Call, type LostWrites, type Tenure } from '../../sim/index.ts';
import { getShardName } from '../../report/trace/primary-timeline.ts';
import { formatSeconds } from '../../report/text/format.ts';
import type { RunRecord } from './run-record.ts';

/** The changes of primary and the lost writes of the servers that a story's calls went to. */
export interface Failovers {
  readonly promotions: readonly { readonly tenure: Tenure; readonly previous: Tenure }[];
  readonly losses: readonly LostWrites[];
}

const MAX_PROMOTIONS = 2;
const MAX_LOSSES = 2;

export function selectFailovers(
  run: RunRecord,
  calls: readonly Call[],
  endEvent: number,
): Failovers {
  const primaries = Primaries.of(run.simulation);
  const { trace } = run.result;
  const callees = calls.map(({ to }) => run.nameOf(to));
  const services = callees.map((name) => primaries.findCluster(name)?.name);
  const isRelevant = (service: string, row: number): boolean =>
    services.includes(service) && row < trace.keptRows() && trace.row(row).event <= endEvent;
  const promotions = primaries.tenures.flatMap((tenure, index) => {
    const previous = primaries.tenures
      .slice(0, index)
      .findLast((other) => getShardName(other) === getShardName(tenure));
    const isChange = previous !== undefined && previous.node !== tenure.node;
    return isChange && isRelevant(tenure.service, tenure.startRow) ? [{ tenure, previous }] : [];
  });
  // A shard matters more if its old primary took part, or if the calls name it.
  const rank = ({ tenure: { shard }, previous }: Failovers['promotions'][number]): number =>
    Number(callees.includes(previous.node)) +
    Number(calls.some(({ text }) => text.includes(shard.replace(/-\d+$/, ''))));
  return {
    promotions: promotions.sort((a, b) => rank(b) - rank(a)).slice(0, MAX_PROMOTIONS),
    losses: primaries.losses
      .filter(({ service, row }) => isRelevant(service, row))
      .slice(0, MAX_LOSSES),
  };
}

export function describePromotion(tenure: Tenure): string {
  return `${tenure.node} became the primary of ${getShardName(tenure)}`;
}

/** Describes the first failover, if there was one. */
export function explainFailover(run: RunRecord, { promotions }: Failovers): string[] {
  const toUs = (us: number): number => run.simulation.toElapsedUs(us);
  return promotions.slice(0, 1).map(({ tenure, previous }) => {
    const { node, endUs } = previous;
    const fact = `${describePromotion(tenure)} at ${formatSeconds(toUs(tenure.startUs))}`;
    if (endUs !== null && endUs <= tenure.startUs) return `${fact}, in place of ${node}.`;
    const until = endUs === null ? '' : ` until ${formatSeconds(toUs(endUs))}`;
    return `${fact}, while ${node} still acted as the primary${until}.`;
  });
}
