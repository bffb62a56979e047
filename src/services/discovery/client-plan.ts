// Selects the requests of the generated client, and the requests that its set-up needs.

import type { Learned, Lesson } from './learn/learner.ts';
import { PASSWORD } from './learn/names.ts';
import { type Credentials, type Source } from './learn/sender.ts';
import { failsOnInventedId, isServiceFailure, isSuccess } from './learn/solve.ts';
import { getOperationName, listFields, listReferences, type Template } from './learn/template.ts';
import type { ReplayedRecordings } from './recordings.ts';

/** More requests would make the file long, and leave few of each kind in a run. */
export const MAX_STEPS = 30;

export interface Step {
  /** `POST /orders` */
  readonly name: string;
  readonly template: Template;
  /** The source of which the request needs a new item. */
  readonly ownItem: string | null;
  /** The writes that must come directly before it. */
  readonly prelude: readonly Template[];
  /** True if each client sends it once, after its rounds. */
  readonly isSentOnce: boolean;
  /** False if the request stays although it failed in discovery. */
  readonly hasSucceeded: boolean;
  /** The documented statuses, or null if there are none. */
  readonly statuses: readonly number[] | null;
}

/** An operation that neither the client nor its set-up sends. */
export interface Omission {
  /** `DELETE /users/{id}` */
  readonly name: string;
  /** The last request that discovery sent, or null if it sent none. */
  readonly template: Template | null;
  readonly reason: string;
}

export interface ClientPlan extends Pick<Learned, 'visit' | 'given' | 'givenNames'> {
  /** The requests that log in. They need at most the credentials of `given` and `visit`. */
  readonly login: ReadonlyMap<string, Source>;
  readonly credentials: Credentials;
  /** The requests that create or look up the items that all clients share. */
  readonly shared: ReadonlyMap<string, Source>;
  /** All sources, including those of which steps create their own items. */
  readonly sources: ReadonlyMap<string, Source>;
  readonly steps: readonly Step[];
  /** True if the service accepts connections before it can handle requests. */
  readonly waitsFirst?: boolean;
  /** True if the user's own client sends some of the operations, which `steps` then lacks. */
  readonly hasOwnClient?: boolean;
  /** The recordings that the set-up replays first. */
  readonly replay?: Pick<ReplayedRecordings, 'files' | 'extendsData'>;
  readonly omissions?: readonly Omission[];
  /** The checks for which the client's requests give no experiment. */
  readonly idleChecks?: readonly string[];
}

/**
 * @param documented The operations whose statuses the client checks.
 * @param excluded The operations that failed in a replay, with everything that depends on them.
 * @param broken The operations that got a 5xx in a replay.
 */
export function planClient(
  { lessons, sources, credentials, visit, given, givenNames }: Learned,
  documented: (lesson: Lesson) => readonly number[] | null,
  excluded: ReadonlySet<string> = new Set(),
  broken: ReadonlySet<string> = new Set(),
): ClientPlan {
  const listNeeds = (names: readonly string[]): Set<string> => {
    const needed = new Set(names);
    for (const name of needed) {
      const source = sources.get(name)!;
      for (const other of [...source.after, ...listInputs(source)]) needed.add(other);
    }
    return needed;
  };
  const select = (names: ReadonlySet<string>): Map<string, Source> =>
    new Map([...sources].filter(([name]) => names.has(name)));
  const steps = selectLessons(lessons, broken)
    // A request that may end the session can refer to a login that only discovery had.
    .filter(({ attempt }) => listSourceNames(attempt!.template).every((name) => sources.has(name)))
    .map((lesson) => toStep(lesson, documented(lesson)))
    .filter(
      (step) =>
        (broken.has(step.name) || !excluded.has(step.name)) &&
        ![...listNeeds(listInputs(step)), ...step.prelude.map(getOperationName)].some((name) =>
          excluded.has(name),
        ),
    );
  const login = listNeeds(
    [visit, credentials].flatMap(({ headers, cookiesFrom }) => [
      ...listSourceNames({ header: headers }),
      ...(cookiesFrom === null ? [] : [cookiesFrom]),
    ]),
  );
  const shared = listNeeds(
    steps.flatMap(({ ownItem, ...step }) => [
      ...listInputs(step).filter((name) => name !== ownItem),
      ...(ownItem === null ? [] : listInputs(sources.get(ownItem)!)),
    ]),
  );
  for (const name of login) shared.delete(name);
  const session = { login: select(login), credentials, visit, given, givenNames };
  return { ...session, shared: select(shared), sources, steps };
}

/** Whether the client or its set-up sends the operation. */
export function isSent({ steps, login, shared }: ClientPlan, name: string): boolean {
  return (
    steps.some((step) => step.name === name || step.ownItem === name) ||
    login.has(name) ||
    shared.has(name)
  );
}

/** Lists the requests of a step or a source in order. */
export function listTemplates({
  prelude = [],
  template,
}: Pick<Source, 'prelude' | 'template'>): Template[] {
  return [...prelude, template];
}

function listInputs(request: Pick<Source, 'prelude' | 'template'>): string[] {
  return listTemplates(request).flatMap(listSourceNames);
}

function listSourceNames(template: Partial<Template>): string[] {
  return listReferences(template).map(({ operation }) => operation);
}

/**
 * A request that broke the service has found a bug, so it stays, unless its id was invented. If no
 * write succeeded, the failed requests stay too, because a run that passed without them would mislead.
 */
function selectLessons(lessons: readonly Lesson[], broken: ReadonlySet<string>): Lesson[] {
  const isBroken = ({ endpoint, attempt }: Lesson): boolean =>
    attempt !== null &&
    !failsOnInventedId(attempt) &&
    (isServiceFailure(attempt) || broken.has(endpoint.name));
  const tried = lessons.filter(({ attempt, danger }) => attempt !== null && danger === null);
  const succeeded = tried.filter(({ attempt }) => isSuccess(attempt!));
  const canWrite = succeeded.some(({ endpoint }) => endpoint.method !== 'get');
  const wanted = tried.filter(({ endpoint, attempt }) => {
    const isMissedWrite = !attempt!.outcome.isEndless && endpoint.method !== 'get';
    return succeeded.length === 0 || isSuccess(attempt!) || (!canWrite && isMissedWrite);
  });
  // Creations test the most, and reads show their effect.
  const rank = ({ endpoint: { template } }: Lesson): number =>
    (template.method === 'post' ? 0 : 1) + template.route.split('/').length / 4;
  const kept = new Set(
    wanted.toSorted((one, other) => rank(one) - rank(other)).slice(0, MAX_STEPS),
  );
  return lessons.filter((lesson) => kept.has(lesson) || isBroken(lesson));
}

function toStep(
  { endpoint, attempt, ownItem, danger, prelude = [] }: Lesson,
  statuses: Step['statuses'],
): Step {
  const { template, outcome } = attempt!;
  // Hashing a password takes as long as many other requests.
  const hashesPassword = listFields(template).some(({ name }) => PASSWORD.test(name));
  const isSentOnce = outcome.crash !== null || hashesPassword || danger !== null;
  return {
    name: endpoint.name,
    template,
    ownItem,
    prelude,
    isSentOnce,
    statuses,
    hasSucceeded: isSuccess(attempt!),
  };
}
