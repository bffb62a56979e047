// Overview: Learns how to call a project's API, for `init`. `explore.ts` starts the project without
// faults, `probe/` reads its routes and watches its handlers, and `learn/` finds a request that
// succeeds for each operation. `client-plan.ts` selects the client's requests, and `prove.ts` replays
// them on a fresh system. No other command uses this folder.

import { REQUESTS_ATOMIC } from '../../scenario/index.ts';
import { reportPhase } from '../../util/index.ts';
import { findBlocker, type Blocker } from './blocker.ts';
import { isSent, listTemplates, planClient, type ClientPlan, type Step } from './client-plan.ts';
import type { Situation } from './diagnose.ts';
import type { SimulationDraft } from './draft-run.ts';
import {
  exploreDescriptions,
  exploreService,
  type Exploration,
  type ExploreSettings,
  type Trial,
} from './explore.ts';
import type { Lesson } from './learn/learner.ts';
import { concernsUser } from './learn/names.ts';
import { mayLackState, rateSimilarity } from './learn/preludes.ts';
import { failsOnInventedId, isServiceFailure, isSuccess } from './learn/solve.ts';
import { listOmissions, listResults, type OperationResult } from './operation-results.ts';
import { listIdleChecks, proveClient, type Proof, type ReplayCount } from './prove.ts';
import { exploreSupported } from './unsupported-operations.ts';

const MAX_PROOFS = 3;

export interface DiscoverySettings extends ExploreSettings {
  /** The name of the simulation file, for messages. */
  readonly file: string;
  /** The operations of the OpenAPI file, whose statuses the client checks. */
  readonly checked: ExploreSettings['apis'][number] | null;
  /** The names of all variables of the service. */
  readonly variableNames: readonly string[];
  /** Whether the simulation has more than one service, server or mock. */
  readonly hasDependencies: boolean;
  readonly generateDraft: () => SimulationDraft;
  /** Makes a server start with this database. Returns false if `init` does not configure the server. */
  readonly setDatabase: (server: string, name: string) => boolean;
  /** Declares that these routes of a mock can be repeated. */
  readonly setSafeToRepeat: (mock: string, routes: readonly string[]) => void;
  /** Gives a service a `succeeded` function. Returns false if the user has to add it. */
  readonly setSuccessRule: (service: string, source: string) => boolean;
  readonly generate: (plan: ClientPlan, target: string) => string;
}

export interface Discovery {
  readonly exploration: Exploration;
  readonly plan: ClientPlan;
  /** Empty if the project did not start. */
  readonly results: readonly OperationResult[];
  /** Null if the client is usable. */
  readonly blocker: Blocker | null;
  readonly situation: Situation;
}

/** The working directory must be the project's folder. */
export async function discoverClient(settings: DiscoverySettings): Promise<Discovery> {
  const { file, generate } = settings;
  const { exploration, hasOwnClient } = await exploreWithDatabase(settings);
  if ('problem' in exploration)
    return { ...(await describeClient(settings)), blocker: exploration };
  const covered = hasOwnClient ? await listCovered(exploration, settings) : new Set<string>();
  const { plan, proof, excluded } = await refinePlan(exploration, hasOwnClient, covered, settings);
  const situation: Situation = {
    isLoggedIn: exploration.hasSession,
    variables: settings.variableNames,
  };
  const results = listResults(exploration, plan, { ...proof, excluded, covered }, situation);
  const isHealthy =
    proof.setupError === null &&
    results.every(({ outcome, isInClient }) => !isInClient || outcome !== 'failed');
  reportPhase('planning experiments');
  const idle = await listIdleChecks(file, generate(plan, exploration.target));
  const idleChecks = idle.filter((check) => isHealthy || !mayApplyLater(check, plan, settings));
  return {
    exploration,
    plan: { ...plan, omissions: listOmissions(exploration, results), idleChecks },
    results,
    situation,
    blocker:
      proof.setupError === null
        ? findBlocker(exploration, results)
        : { kind: 'replay', problem: proof.setupError },
  };
}

/** Replays the client on a fresh system, and removes the operations that break it. */
async function refinePlan(
  exploration: Exploration,
  hasOwnClient: boolean,
  covered: ReadonlySet<string>,
  settings: DiscoverySettings,
): Promise<{
  readonly plan: ClientPlan;
  readonly proof: Proof;
  readonly excluded: ReadonlySet<string>;
}> {
  const { file, generate } = settings;
  let lessons = exploration.lessons.filter(
    ({ endpoint, attempt }) =>
      !covered.has(endpoint.name) &&
      // Failing requests stay only in a simulation that would otherwise test nothing.
      (covered.size === 0 ||
        (attempt !== null &&
          (isSuccess(attempt) || (isServiceFailure(attempt) && !failsOnInventedId(attempt))))),
  );
  const excluded = new Set<string>();
  const broken = new Set<string>();
  let waitsFirst = false;
  const createPlan = (): ClientPlan => ({
    ...planClient(
      { ...exploration, lessons },
      (one) => listStatuses(one, settings),
      excluded,
      broken,
    ),
    waitsFirst,
    replay: exploration.recordings,
    hasOwnClient,
  });
  const replay = (plan: ClientPlan): Promise<Proof> => {
    reportPhase('replaying the client');
    return proveClient(file, generate(plan, exploration.target), [
      ...plan.steps,
      ...plan.sources.values(),
    ]);
  };
  let proof: Proof;
  for (let count = 1; ; count += 1) {
    const plan = createPlan();
    proof = await replay(plan);
    if (proof.setupError !== null && !waitsFirst) {
      waitsFirst = true;
      continue;
    }
    for (const [name, { failures }] of proof.counts)
      if (failures.some((status) => status !== null && status >= 500)) broken.add(name);
    const culprits = listCulprits(plan, proof);
    if (culprits.length === 0 || count >= MAX_PROOFS) break;
    for (const name of culprits) excluded.add(name);
  }
  const preludes = proposePreludes(createPlan(), proof);
  if (preludes.size > 0) {
    const plain = lessons;
    const addPreludes = (): Lesson[] =>
      plain.map((one) => ({ ...one, ...preludes.get(one.endpoint.name) }));
    lessons = addPreludes();
    const { counts } = await replay(createPlan());
    for (const name of preludes.keys())
      if (!counts.has(name) || isMostlyRefused(counts.get(name))) preludes.delete(name);
    lessons = addPreludes();
    const improved = [...counts].filter(([name]) => preludes.has(name));
    proof = { ...proof, counts: new Map([...proof.counts, ...improved]) };
  }
  // A request that is always refused would fail every run, and only hide the others' results.
  const hasCrash = exploration.lessons.some(
    ({ attempt, danger }) => danger === null && attempt?.outcome.crash != null,
  );
  for (const { endpoint, attempt } of exploration.lessons)
    if (
      proof.setupError === null &&
      !hasCrash &&
      proof.counts.get(endpoint.name)?.succeeded === 0 &&
      attempt !== null &&
      isSuccess(attempt)
    )
      excluded.add(endpoint.name);
  return { plan: createPlan(), proof, excluded };
}

/** Runs the user's own clients, and lists the operations that succeed in them. */
async function listCovered(
  { lessons }: Exploration,
  { file, generateDraft }: DiscoverySettings,
): Promise<Set<string>> {
  reportPhase('running your client');
  const endpoints = lessons.map(({ endpoint }) => endpoint);
  const { counts, setupError } = await proveClient(file, generateDraft().text, endpoints);
  const covered = [...counts].filter(([, { succeeded }]) => setupError === null && succeeded > 0);
  return new Set(covered.map(([name]) => name));
}

/** The name of a database may be computed by code, so that only a run shows it. */
async function exploreWithDatabase(settings: DiscoverySettings): Promise<Trial> {
  const explore = (): Promise<Trial> =>
    exploreSupported((unsupported) =>
      exploreService(settings.file, settings.generateDraft(), { ...settings, unsupported }),
    );
  const first = await explore();
  const { missingDatabase: missing } = first;
  const isRepeated = missing !== null && settings.setDatabase(missing.server, missing.name);
  const second = isRepeated ? await explore() : first;
  const added = [...second.successRules].filter((rule) => settings.setSuccessRule(...rule));
  // Until now, only a guess has told refusals from successes.
  const trial = added.length > 0 ? await explore() : second;
  for (const [mock, routes] of trial.questions) settings.setSafeToRepeat(mock, routes);
  return trial;
}

/** Plans a client from the descriptions alone. */
export async function describeClient(
  settings: ExploreSettings & Pick<DiscoverySettings, 'checked'>,
): Promise<Discovery> {
  const exploration = await exploreDescriptions(settings);
  const plan = planClient(exploration, (lesson) => listStatuses(lesson, settings));
  const { lessons, untried } = exploration;
  const omissions = [...lessons.map(({ endpoint }) => endpoint.name), ...untried]
    .filter((name) => !isSent(plan, name))
    .map((name) => ({
      name,
      template: null,
      reason: 'The project did not start, so it was not tried.',
    }));
  const situation = { isLoggedIn: false, variables: [] };
  return { exploration, plan: { ...plan, omissions }, results: [], blocker: null, situation };
}

/** A check stays on if it may have an experiment once the failing requests are repaired. */
function mayApplyLater(
  check: string,
  { steps }: ClientPlan,
  { hasDependencies }: DiscoverySettings,
): boolean {
  const hasWrite = steps.some(({ template }) => template.method !== 'get');
  return hasWrite && (check !== REQUESTS_ATOMIC || hasDependencies);
}

/** Lists the operations that broke the set-up, or that may have ended the shared session. */
function listCulprits({ shared, steps }: ClientPlan, { counts, setupError }: Proof): string[] {
  if (setupError !== null)
    return [...shared.keys()].filter((name) => (counts.get(name)?.failures.length ?? 0) > 0);
  if (![...counts.values()].some(({ failures }) => failures.includes(401))) return [];
  return steps
    .filter(({ template }) => template.method !== 'get' && concernsUser(template))
    .map(({ name }) => name);
}

function isMostlyRefused(count: ReplayCount | undefined): boolean {
  return count !== undefined && count.failures.filter(mayLackState).length > count.succeeded;
}

/** A write that the replay mostly refuses may have needed what discovery's repeats left over. */
function proposePreludes(
  { steps }: ClientPlan,
  { counts, setupError }: Proof,
): Map<string, Pick<Step, 'prelude'>> {
  const proposals = new Map<string, Pick<Step, 'prelude'>>();
  if (setupError !== null) return proposals;
  const writes = steps.filter(
    (step) =>
      step.template.method !== 'get' &&
      step.hasSucceeded &&
      !step.isSentOnce &&
      step.ownItem === null,
  );
  const working = writes.filter(({ name }) => !isMostlyRefused(counts.get(name)));
  for (const { name, template, prelude } of writes) {
    if (prelude.length > 0 || !isMostlyRefused(counts.get(name))) continue;
    const [first] = working.toSorted(
      (one, other) =>
        rateSimilarity(template, other.template) - rateSimilarity(template, one.template),
    );
    if (first !== undefined) proposals.set(name, { prelude: listTemplates(first) });
  }
  return proposals;
}

/** A status that the service uses although it is not documented would fail every run. */
function listStatuses(
  { endpoint, attempt }: Lesson,
  { checked }: Pick<DiscoverySettings, 'checked'>,
): number[] | null {
  const { description } = endpoint;
  if (description === null || checked?.operations.includes(description) !== true) return null;
  const seen = isSuccess(attempt!) ? [attempt!.outcome.status!] : [];
  return [...new Set([...description.statuses.filter((status) => status < 400), ...seen])];
}
