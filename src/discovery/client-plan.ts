// Selects the requests of the generated client, and the requests that its set-up needs.

import type { Learned, Lesson } from './learn/learner.ts';
import { PASSWORD } from './learn/names.ts';
import { type Credentials, type Source } from './learn/sender.ts';
import { isSuccess } from './learn/solve.ts';
import { listFields, listReferences, type Template } from './learn/template.ts';

/** More requests would make the file long, and leave few of each kind in a run. */
export const MAX_STEPS = 30;

export interface Step {
  /** `POST /orders` */
  readonly name: string;
  readonly template: Template;
  /** The source of which the request needs a new item. */
  readonly ownItem: string | null;
  /** True if each client sends it once, after its rounds. */
  readonly isSentOnce: boolean;
  /** False if the request stays although it failed in discovery. */
  readonly hasSucceeded: boolean;
  /** The documented statuses, or null if there are none. */
  readonly statuses: readonly number[] | null;
}

export interface ClientPlan {
  /** The requests that log in. They need no credentials. */
  readonly login: ReadonlyMap<string, Source>;
  readonly credentials: Credentials;
  /** The requests that create or look up the items that all clients share. */
  readonly shared: ReadonlyMap<string, Source>;
  /** All sources, including those of which steps create their own items. */
  readonly sources: ReadonlyMap<string, Source>;
  readonly steps: readonly Step[];
  /** True if the service accepts connections before it can handle requests. */
  readonly waitsFirst?: boolean;
}

/**
 * @param documented The operations whose statuses the client checks.
 * @param excluded The operations that failed in a replay, with everything that depends on them.
 */
export function planClient(
  { lessons, sources, credentials }: Learned,
  documented: (lesson: Lesson) => readonly number[] | null,
  excluded: ReadonlySet<string> = new Set(),
): ClientPlan {
  const listNeeds = (names: readonly string[]): Set<string> => {
    const needed = new Set(names);
    for (const name of needed) {
      const { template, after } = sources.get(name)!;
      for (const other of [...after, ...listSourceNames(template)]) needed.add(other);
    }
    return needed;
  };
  const select = (names: ReadonlySet<string>): Map<string, Source> =>
    new Map([...sources].filter(([name]) => names.has(name)));
  const steps = selectLessons(lessons)
    .map((lesson) => toStep(lesson, documented(lesson)))
    .filter(
      ({ name, template }) =>
        ![name, ...listNeeds(listSourceNames(template))].some((one) => excluded.has(one)),
    );
  const forLogin = listSourceNames({ header: credentials.headers });
  const login = listNeeds([
    ...forLogin,
    ...(credentials.cookiesFrom === null ? [] : [credentials.cookiesFrom]),
  ]);
  const shared = listNeeds(
    steps.flatMap(({ template, ownItem }) => [
      ...listSourceNames(template).filter((name) => name !== ownItem),
      ...(ownItem === null ? [] : listSourceNames(sources.get(ownItem)!.template)),
    ]),
  );
  for (const name of login) shared.delete(name);
  return { login: select(login), credentials, shared: select(shared), sources, steps };
}

function listSourceNames(template: Partial<Template>): string[] {
  return listReferences(template).map(({ operation }) => operation);
}

/**
 * A request that crashes the service has found a bug, so it stays. If no write succeeded, the
 * failed requests stay too, because a run that passed without them would mislead.
 */
function selectLessons(lessons: readonly Lesson[]): Lesson[] {
  const tried = lessons.filter(({ attempt, danger }) => attempt !== null && danger === null);
  const succeeded = tried.filter(({ attempt }) => isSuccess(attempt!));
  const canWrite = succeeded.some(({ endpoint }) => endpoint.method !== 'get');
  const wanted = tried.filter(({ endpoint, attempt }) => {
    const { crash, status, isEndless } = attempt!.outcome;
    if (succeeded.length === 0) return true;
    const isMissed = !isEndless && (endpoint.method !== 'get' || (status ?? 0) >= 500);
    return isSuccess(attempt!) || crash !== null || (!canWrite && isMissed);
  });
  // Creations test the most, and reads show their effect.
  const rank = ({ endpoint: { template } }: Lesson): number =>
    (template.method === 'post' ? 0 : 1) + template.route.split('/').length / 4;
  const kept = new Set(
    wanted.toSorted((one, other) => rank(one) - rank(other)).slice(0, MAX_STEPS),
  );
  return wanted.filter((lesson) => kept.has(lesson));
}

function toStep({ endpoint, attempt, ownItem }: Lesson, statuses: Step['statuses']): Step {
  const { template, outcome } = attempt!;
  // Hashing a password takes as long as many other requests.
  const hashesPassword = listFields(template).some(({ name }) => PASSWORD.test(name));
  const isSentOnce = outcome.crash !== null || hashesPassword;
  return {
    name: endpoint.name,
    template,
    ownItem,
    isSentOnce,
    statuses,
    hasSucceeded: isSuccess(attempt!),
  };
}
