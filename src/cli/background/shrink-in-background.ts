import {
  getRunSubject,
  MAX_RUNS,
  withDocument,
  type RunPlan,
  type ShrinkFindings,
  type ShrunkRun,
  type Subject,
  type TrialLimits,
} from '../../search/index.ts';
import type { Explanation } from '../../report/index.ts';
import type { Fault } from '../../sim/index.ts';
import { printStderr } from '../io/output.ts';
import { HeapExhaustedError, type Background } from './background.ts';
import { toSubjectData, type ShrinkInput } from './jobs.ts';
import { reportPhase } from '../../util/index.ts';

export interface ShrinkJob {
  readonly subject: Subject;
  readonly seed: string;
  readonly schedule?: readonly Fault[] | null;
  readonly signature?: string | null;
  /** If set, the scenario that this plan generates for the seed is shrunk. */
  readonly plan?: RunPlan;
  readonly budget: ShrinkBudget;
}

export interface ShrinkBudget {
  /** The wall-clock limit that the user set. Explaining gets the same amount again. */
  readonly timeMs?: number | undefined;
  /** The limit on the number of runs that the user set. */
  readonly runs?: number | undefined;
  /** True if the output leaves out other seeds, time ranges and the nearest passing run. */
  readonly isBrief?: boolean;
}

type Limits = Partial<TrialLimits>;

/** A limit that the user sets replaces the default limits. */
function resolveLimits({ budget: { timeMs, runs } }: ShrinkJob): Limits {
  if (timeMs !== undefined) return { maxMs: timeMs, maxRuns: runs ?? MAX_RUNS };
  return runs === undefined ? {} : { maxRuns: runs };
}

/** Extra time for starting the worker and for the initial run. */
const GRACE_MS = 5_000;

export interface ShrinkEnd {
  /** The smallest failing run found, or null if the search was aborted before it found one. */
  readonly shrunk: ShrunkRun | null;
  readonly abortedBy: 'interrupted' | 'time' | 'heap' | null;
}

/**
 * Shrinks a failure in the background thread. If that runs out of heap, a new one continues from
 * the smallest run so far, as long as the search makes progress. @throws what `shrink` throws, or
 * HeapExhaustedError if nothing was found.
 */
export async function shrinkInBackground(
  background: Background,
  job: ShrinkJob,
  onProgress: (line: string) => void,
): Promise<ShrinkEnd> {
  // The first result of services can take seconds, so a log names the phase at once.
  const announce = getRunSubject(job.subject).isSlow === true ? reportPhase : onProgress;
  announce(`shrinking ${job.subject.document.name} seed ${job.seed}`);
  const limits = resolveLimits(job);
  const deadlineMs = performance.now() + (limits.maxMs ?? Infinity);
  const { isBrief } = job.budget;
  let end = await shrinkOnce(background, { ...job, isBrief }, limits, onProgress);
  while (end.abortedBy === 'heap' && end.shrunk !== null && performance.now() < deadlineMs) {
    const { document, seed, failure, before, runs, elapsedMs, original } = end.shrunk;
    const subject = withDocument(job.subject, document);
    const rest = { subject, seed, signature: failure.signature, isBrief };
    const { shrunk, abortedBy: abortedBy } = await shrinkOnce(
      background,
      rest,
      { ...limits, maxMs: deadlineMs - performance.now() },
      onProgress,
      end.shrunk,
    );
    if (shrunk === end.shrunk || shrunk === null) {
      end = { ...end, abortedBy: abortedBy };
      break;
    }
    const totals = {
      ...(original && { original }),
      before,
      runs: runs + shrunk.runs,
      elapsedMs: elapsedMs + shrunk.elapsedMs,
    };
    end = { shrunk: { ...shrunk, ...totals, subject: job.subject }, abortedBy: abortedBy };
    if (JSON.stringify(shrunk.document) === JSON.stringify(document)) break;
  }
  if (end.abortedBy === 'heap')
    printStderr(
      'note: shrinking ran out of heap memory and kept the smallest run found so far. To go further, raise the limit with NODE_OPTIONS=--max-old-space-size=<MB>',
    );
  return end;
}

/** Returns the explanation of a shrunk run, or null if it has none or a signal arrives. */
export async function explainInBackground(
  background: Background,
  { subject, ...found }: ShrunkRun,
): Promise<Explanation | null> {
  if (found.experiment !== undefined) return null;
  const input = { subject: toSubjectData(subject), found };
  const end = await background.run('explain', input, { timeMs: null });
  return end.ended === 'done' ? end.value : null;
}

async function shrinkOnce(
  background: Background,
  { subject, ...job }: Omit<ShrinkJob, 'budget'> & Pick<ShrinkInput, 'isBrief'>,
  limits: Limits,
  onProgress: (line: string) => void,
  known: ShrunkRun | null = null,
): Promise<ShrinkEnd> {
  let best = known;
  const onPart = (part: unknown): void => {
    best = { ...(part as ShrinkFindings), subject };
    const { after, runs } = best;
    onProgress(
      `shrinking ${subject.document.name} seed ${job.seed}: faults ${after.faults}, operations ${after.operations}, servers ${after.servers}, runs ${runs}`,
    );
  };
  const input = { ...job, subject: toSubjectData(subject), limits };
  const { maxMs = Infinity } = limits;
  const timeMs = maxMs === Infinity ? null : 2 * maxMs + GRACE_MS;
  try {
    const end = await background.run('shrink', input, { timeMs, onPart });
    if (end.ended !== 'done')
      return { shrunk: best && { ...best, stoppedBy: end.ended }, abortedBy: end.ended };
    return { shrunk: { ...end.value, subject }, abortedBy: null };
  } catch (error) {
    if (error instanceof HeapExhaustedError && best !== null)
      return { shrunk: best, abortedBy: 'heap' };
    throw error;
  }
}
