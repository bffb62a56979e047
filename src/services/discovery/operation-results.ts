import { isSent, MAX_STEPS, type ClientPlan, type Omission } from './client-plan.ts';
import { explainFailure, explainRateLimit, type Situation } from './diagnose.ts';
import type { Exploration } from './explore.ts';
import type { Lesson } from './learn/learner.ts';
import { MAX_REQUESTS } from './learn/sender.ts';
import { isSuccess } from './learn/solve.ts';
import type { Proof, ReplayCount } from './prove.ts';

/** One line of the report that `init` prints. */
export interface OperationResult {
  /** `POST /orders` */
  readonly name: string;
  /** Null if the request was not sent, or got no response. */
  readonly status: number | null;
  /** `yours` means that it succeeds in a client that the user wrote or edited. */
  readonly outcome: 'succeeded' | 'yours' | 'failed' | 'skipped';
  readonly isWrite: boolean;
  readonly isInClient: boolean;
  /** The cause of a failure and the next step, or the reason why the client leaves it out. */
  readonly note: string;
}

interface Replays extends Proof {
  /** The operations that failed in a replay. */
  readonly excluded: ReadonlySet<string>;
  /** The operations that succeed in the user's own client. */
  readonly covered: ReadonlySet<string>;
}

export function listResults(
  { lessons, recordings }: Exploration,
  plan: ClientPlan,
  { counts, excluded, covered }: Replays,
  situation: Situation,
): OperationResult[] {
  const hasReplay = recordings.files.length > 0 && recordings.failures.length === 0;
  return lessons.map((lesson): OperationResult => {
    const { endpoint, attempt, danger } = lesson;
    const { name } = endpoint;
    const isInClient = isSent(plan, name);
    const common = {
      name,
      status: attempt?.outcome.status ?? null,
      isWrite: endpoint.method !== 'get' && danger !== 'session',
      isInClient,
    };
    if (covered.has(name))
      return { ...common, status: null, isInClient: true, outcome: 'yours', note: '' };
    if (attempt === null && endpoint.description?.sessionRole === 'login' && hasReplay)
      return { ...common, isInClient: true, outcome: 'succeeded', note: '' };
    if (attempt === null) return { ...common, outcome: 'skipped', note: explainSkipping(lesson) };
    if (!isSuccess(attempt))
      return { ...common, outcome: 'failed', note: explainFailure(attempt, situation) };
    const count = counts.get(name);
    if (excluded.has(name) && count?.succeeded === 0) {
      const status = count.failures.find((failure) => (failure ?? 0) >= 500) ?? count.failures[0]!;
      const cause =
        status === 429
          ? explainRateLimit(situation)
          : status >= 500
            ? 'That may be a bug, so it stays in the client.'
            : 'It needs data that the client does not create. Add that to `setup`.';
      return {
        ...common,
        status,
        outcome: 'failed',
        note: `It succeeded alone, but not in the replay. ${cause}`,
      };
    }
    return {
      ...common,
      outcome: 'succeeded',
      note: isInClient
        ? describeReplay(count, situation)
        : explainOmission(lesson, excluded, plan.steps.length),
    };
  });
}

export function listOmissions(
  { lessons, untried }: Exploration,
  results: readonly OperationResult[],
): Omission[] {
  const reason =
    'These were not tried. They seem to be health checks or documentation, or the API is too large.';
  return [
    ...results.flatMap(({ name, isInClient, note }, index) =>
      isInClient ? [] : { name, template: lessons[index]!.attempt?.template ?? null, reason: note },
    ),
    ...untried.map((name) => ({ name, template: null, reason })),
  ];
}

function explainSkipping({ endpoint, danger, unsupported }: Lesson): string {
  if (unsupported !== undefined) return unsupported;
  if (danger === 'session') return 'It may end the session of `setup`.';
  if (danger === 'data') return 'It may erase shared data. Add it to `client` if that is safe.';
  return endpoint.description?.body === 'unknown'
    ? 'It needs a file. Send a FormData body with `fetch`.'
    : `Discovery had sent its ${MAX_REQUESTS} requests. Name the operations that matter with --requests.`;
}

function explainOmission(
  { endpoint, danger }: Lesson,
  excluded: ReadonlySet<string>,
  stepCount: number,
): string {
  if (danger === 'session' || excluded.has(endpoint.name))
    return 'Left out, because it can end the session that the clients share.';
  if (danger === 'data') return 'Left out, because it deletes data that the clients share.';
  return stepCount >= MAX_STEPS
    ? `Left out, because the client has ${MAX_STEPS} requests.`
    : 'Left out, because it needs a request that failed in the replay.';
}

function describeReplay(count: ReplayCount | undefined, situation: Situation): string {
  const { failures = [] } = count ?? {};
  if (failures.includes(429))
    return explainRateLimit(situation).replace('refused it', 'refused some requests');
  const errors = failures.filter((status) => status !== null && status >= 500);
  return errors.length === 0
    ? ''
    : `It responded ${errors[0]!} in a replay with several clients, which may be a bug.`;
}
