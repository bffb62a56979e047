import { omitSetupNodes, loadServices, type Scenario, type World } from '../../scenario/index.ts';
import type { HandlerCoverage } from '../../services/runtime/index.ts';
import { compareText } from '../../util/index.ts';
import { getRunSubject, type Subject } from '../documents/document.ts';
import { CampaignError } from './seeds.ts';

/** The number of runs in which each handler ran, by file and then by `line:column:kind`. */
export type HandlerCounts = Record<string, Record<string, number>>;

export interface HandlerTally {
  /** Missing unless some run recorded the error handlers of its services. */
  errorHandlers?: HandlerCounts;
}

export interface HandlerRuns {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly kind: string;
  readonly runs: number;
}

/** @throws CampaignError if a scenario has no code whose handlers could be recorded. */
export function requireServices(subjects: readonly Subject[]): void {
  const other = subjects.find((one) => getRunSubject(one).kind !== 'services');
  if (other !== undefined)
    throw new CampaignError(
      `--error-handlers applies to the code of Node.js services, but ${other.document.name} has ${getRunSubject(other).adapter === undefined ? 'none' : 'an adapter'}. Remove the flag`,
    );
}

/** The probes would change the branches that the user's own coverage tool reports. */
export function recordsHandlersByDefault({ nemesis }: Scenario): boolean {
  return nemesis?.isAuto === true && loadServices().runtime.ifLoaded?.isCoverageEnabled() !== true;
}

/** Starts to record the error handlers of the services. Faults never reach a job, so jobs are left out. */
export function recordHandlers({ scenario, simulation }: World): HandlerCoverage | undefined {
  const nodes = omitSetupNodes(scenario.subject, scenario.subject.serviceNodes);
  if (nodes.length === 0) return undefined;
  return loadServices().runtime.ifLoaded?.HandlerCoverage.attach(simulation, nodes);
}

/** Counts one run. A handler counts once, even if several services or bundles contain it. */
export function countHandlers({ handlers }: HandlerCoverage): HandlerCounts {
  const counts: HandlerCounts = {};
  for (const [{ file, line, column, kind }, hasRun] of handlers) {
    const inFile = (counts[file] ??= {});
    const key = `${line}:${column}:${kind}`;
    inFile[key] = hasRun ? 1 : (inFile[key] ?? 0);
  }
  return counts;
}

export function mergeHandlers(total: HandlerTally, { errorHandlers }: Partial<HandlerTally>): void {
  if (errorHandlers === undefined) return;
  const sums = (total.errorHandlers ??= {});
  for (const [file, counts] of Object.entries(errorHandlers)) {
    const inFile = (sums[file] ??= {});
    for (const [key, runs] of Object.entries(counts)) inFile[key] = (inFile[key] ?? 0) + runs;
  }
}

/** Lists the handlers by file and position. */
export function listHandlers(counts: HandlerCounts): HandlerRuns[] {
  return Object.entries(counts)
    .flatMap(([file, inFile]) =>
      Object.entries(inFile).map(([key, runs]) => {
        const [line, column, kind] = key.split(':') as [string, string, string];
        return { file, line: Number(line), column: Number(column), kind, runs };
      }),
    )
    .sort((a, b) => compareText(a.file, b.file) || a.line - b.line || a.column - b.column);
}
