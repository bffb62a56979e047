import {
  explainMissedFault,
  FAULTS_TOOK_EFFECT,
  listMandatoryFaults,
  type RunResult,
} from '../../scenario/index.ts';
import { compareText } from '../../util/index.ts';
import { compareSeeds } from './seeds.ts';

interface ScheduledFaultCount {
  readonly scenario: string;
  readonly id: string;
  /** The runs that lasted long enough to tell. */
  readonly runs: number;
  readonly happened: number;
  /** The smallest seed in which it had no effect. */
  readonly example?: { readonly seed: string; readonly cause: string };
}

export interface MissedFaultTally {
  /** Keyed by `scenario/id`. Missing if no fault must have an effect. */
  scheduledFaults?: Record<string, ScheduledFaultCount>;
  /** The number of runs without a violation in which such a fault had none. Missing if 0. */
  missedFault?: number;
}

export function hasMissedFault({ properties }: Pick<RunResult, 'properties'>): boolean {
  return properties.some(
    ({ name, verdict }) => name === FAULTS_TOOK_EFFECT && verdict === 'vacuous',
  );
}

export function addMissedFaults(tally: MissedFaultTally, scenario: string, run: RunResult): void {
  const property = run.properties.find(({ name }) => name === FAULTS_TOOK_EFFECT);
  if (property === undefined || property.verdict === 'inconclusive') return;
  for (const report of listMandatoryFaults(run.scenario, run.faults)) {
    const example = report.effect === 0 && { seed: run.seed, cause: explainMissedFault(report) };
    const happened = example ? 0 : 1;
    addCount(tally, { scenario, id: report.id, runs: 1, happened, ...(example && { example }) });
  }
}

export function mergeMissedFaults(total: MissedFaultTally, part: MissedFaultTally): void {
  for (const count of Object.values(part.scheduledFaults ?? {})) addCount(total, count);
  if (part.missedFault !== undefined)
    total.missedFault = (total.missedFault ?? 0) + part.missedFault;
}

function addCount(tally: MissedFaultTally, added: ScheduledFaultCount): void {
  const counts = (tally.scheduledFaults ??= {});
  const key = `${added.scenario}/${added.id}`;
  const { runs = 0, happened = 0, example: known } = counts[key] ?? {};
  const [example] = [known ?? [], added.example ?? []]
    .flat()
    .sort((a, b) => compareSeeds(a.seed, b.seed));
  counts[key] = {
    ...added,
    runs: runs + added.runs,
    happened: happened + added.happened,
    ...(example && { example }),
  };
}

/** Returns a line for each scheduled fault that had no effect in some run. */
export function describeMissedFaults(
  { scheduledFaults = {} }: MissedFaultTally,
  namesScenario: boolean,
): string[] {
  return Object.keys(scheduledFaults)
    .sort(compareText)
    .flatMap((key) => {
      const { scenario, id, runs, happened, example } = scheduledFaults[key]!;
      if (example === undefined) return [];
      const fault = namesScenario ? `${id} of ${scenario}` : id;
      return `${fault} happened in ${happened} of ${runs} runs. Seed ${example.seed}: ${example.cause}`;
    });
}
