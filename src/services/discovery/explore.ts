import type { Api, RecordedApi, SeedUser } from '../project/index.ts';
import { type RunResult } from '../../scenario/index.ts';
import { isClearSuccess } from '../wire/index.ts';
import { CallLog, type Simulation } from '../../sim/index.ts';
import { reportPhase } from '../../util/index.ts';
import { listEndpoints, type Endpoint } from './endpoints.ts';
import { runDraft, type SimulationDraft } from './draft-run.ts';
import type { StartFailure } from './generated-run.ts';
import { guessQuestions } from './mock-questions.ts';
import { Learner, type Learned, type Lesson } from './learn/learner.ts';
import { isInfrastructure, isLogin, isRegistration } from './learn/names.ts';
import { ServiceProbe } from './probe/service-probe.ts';
import { replayRecordings, skipReplay, type ReplayedRecordings } from './recordings.ts';
import { describeOthers, listListeners } from './services/listeners.ts';
import { surveyServices, type Survey, type SurveyContext } from './services/survey.ts';
import { createDescribedSession } from './sessions/described-session.ts';
import { LiveSession } from './sessions/live-session.ts';
import type { SentRequest, Session } from './sessions/session.ts';
import { proposeSuccessRules } from './success-proposals.ts';
import type { Unsupported } from './unsupported-operations.ts';
import { quoteLog } from '../activity/service-notes.ts';
import { ServiceActivity } from '../activity/service-activity.ts';
import type { ServiceClient } from '../spec/service-options.ts';

export const MAX_OPERATIONS = 120;
/** The simulated time that a service may take to listen after its set-up. */
const MAX_START_S = 60;
const PROGRESS_STEP = 20;
/** Only MySQL refuses a name. The other simulated servers accept any. */
const MISSING_DATABASE = /Unknown database '([^']+)'/;

export interface ExploreSettings {
  /** The service that the clients call, if it listens. */
  readonly service: string;
  readonly recordings: readonly RecordedApi[];
  /** The descriptions. Recorded requests take precedence over them. */
  readonly apis: readonly Api[];
  readonly seedUsers: readonly SeedUser[];
  /** The variables of the environment file, which the client can read. */
  readonly variables: Readonly<Record<string, string>>;
  /** The result of the simulation's `setup`, once it has run. */
  readonly data?: unknown;
  /** The operations that must not be sent. */
  readonly unsupported?: Unsupported;
  /** Receives the name of an operation before each of its requests. */
  readonly onSend?: (operation: string) => void;
}

export interface Exploration extends Learned, Pick<Survey, 'services' | 'notes'> {
  /** The service that gets the requests which name no other, with a port if it has several. */
  readonly target: string;
  /** The number of operations, without health checks and documentation. */
  readonly operationCount: number;
  /** The names of the operations that were not tried: health checks, documentation and any excess. */
  readonly untried: readonly string[];
  readonly routeCount: number;
  readonly recordings: ReplayedRecordings;
  /** The requests of the user's `setup`, with names such as `POST /login`. */
  readonly setupRequests: readonly {
    readonly name: string;
    readonly status: number | null;
    readonly isSuccess: boolean;
  }[];
}

export interface Trial {
  /** The reason, if the project did not start. */
  readonly exploration: Exploration | StartFailure;
  /** The latest operation, if a feature that is not simulated ended the run. */
  readonly unsupported: { readonly operation: string; readonly reason: string } | null;
  /** Whether the simulation has a client that the user wrote or edited. */
  readonly hasOwnClient: boolean;
  /** The first database that a service asked a server for in vain. */
  readonly missingDatabase: { readonly server: string; readonly name: string } | null;
  /** By mock, the routes that the services called and that seem to change nothing. */
  readonly questions: ReadonlyMap<string, readonly string[]>;
  /** By service, the source of the `succeeded` function that its responses suggest. */
  readonly successRules: ReadonlyMap<string, string>;
}

/** Starts the project and learns its API. */
export async function exploreService(
  file: string,
  draft: SimulationDraft,
  settings: ExploreSettings,
): Promise<Trial> {
  const found: { exploration?: Exploration | string; simulation?: Simulation; operation?: string } =
    {};
  const onSend = (operation: string): void => {
    found.operation = operation;
  };
  const { run, hasOwnClient } = await runDraft(file, draft, (simulation) => {
    found.simulation = simulation;
    CallLog.of(simulation, { sites: true });
    const probe = new ServiceProbe(simulation);
    return async (context) => {
      const data: unknown = context.data;
      found.exploration = await explore(simulation, probe, context, { ...settings, data, onSend });
      simulation.stop();
    };
  });
  const { operation } = found;
  const reason = found.simulation === undefined ? null : describeUnsupported(found.simulation);
  return {
    hasOwnClient,
    unsupported: operation === undefined || reason === null ? null : { operation, reason },
    successRules: proposeSuccessRules(found.simulation),
    exploration:
      typeof found.exploration === 'object' ? found.exploration : toFailure(run, found.exploration),
    missingDatabase: found.simulation === undefined ? null : findMissingDatabase(found.simulation),
    questions: found.simulation === undefined ? new Map() : guessQuestions(found.simulation),
  };
}

function toFailure(run: RunResult | StartFailure, problem: string | undefined): StartFailure {
  if ('problem' in run) return problem === undefined ? run : { kind: 'start', problem };
  return {
    kind: run.unsupported.length > 0 ? 'unsupported' : 'start',
    problem: problem ?? describeInterruption(run),
  };
}

/** A server that refuses a statement does not know the line that sent it. */
function describeUnsupported(simulation: Simulation): string | null {
  const [use] = simulation.limits.unsupported;
  if (use === undefined) return null;
  const last = CallLog.of(simulation).calls.findLast(
    ({ from }) => simulation.nameOf(from) === use.node,
  );
  const site = last?.received === null ? last.site : null;
  return site === null ? use.message : `${use.message} The call is at ${site}.`;
}

function findMissingDatabase(simulation: Simulation): Trial['missingDatabase'] {
  for (const { to, response } of CallLog.of(simulation).calls) {
    const name = response?.isError === true ? MISSING_DATABASE.exec(response.text)?.[1] : undefined;
    if (name !== undefined) return { server: simulation.nameOf(to), name };
  }
  return null;
}

/** Learns from the descriptions alone, as if every request succeeded. */
export async function exploreDescriptions(settings: ExploreSettings): Promise<Exploration> {
  const apis = [...settings.recordings, ...settings.apis];
  const endpoints = listEndpoints([], apis);
  const session = createDescribedSession(endpoints.map(({ description }) => description!));
  const learned = await learn(session, endpoints, { ...settings, apis });
  return {
    ...learned,
    target: settings.service,
    routeCount: 0,
    services: [],
    recordings: skipReplay(settings.recordings),
    notes: [],
    setupRequests: [],
  };
}

function describeInterruption({ unsupported, failures }: RunResult): string {
  return (
    unsupported[0]?.message ??
    failures[0]?.error.message ??
    'the run ended before the service responded'
  );
}

async function explore(
  simulation: Simulation,
  probe: ServiceProbe,
  client: ServiceClient,
  settings: ExploreSettings,
): Promise<Exploration | string> {
  const activity = ServiceActivity.find(simulation)!;
  const setupRequests = listClientRequests(activity, CallLog.of(simulation));
  const nodes = [...activity.services].map(([id, node]) => ({
    name: simulation.nameOf(id),
    service: activity.getServiceName(id),
    node,
  }));
  const preferred = nodes.find(({ service }) => service === settings.service) ?? nodes[0]!;
  for (
    let second = 0;
    second < MAX_START_S &&
    preferred.node.machine.ports.length === 0 &&
    preferred.node.exits.length === 0;
    second += 1
  )
    await client.wait('1s');
  // Services often connect to their database, or create their tables, after they begin to listen.
  await client.wait('1s');
  const listening = nodes.filter(({ node }) => node.machine.ports.length > 0);
  if (listening.length === 0 || preferred.node.machine.host.isDown) {
    const { exits } = preferred.node;
    const state =
      exits.length > 0
        ? `exited with code ${exits.at(-1)!.code}`
        : `did not listen on a port within ${MAX_START_S} s`;
    return [`${preferred.name} ${state}.`, ...quoteLog(preferred.node)].join('\n');
  }
  probe.surviveCrashes();
  const listeners = listListeners(probe, [
    ...listening.filter((one) => one === preferred),
    ...listening,
  ]);
  const connect = (target: string): Session => new LiveSession(simulation, probe, client, target);
  let sentCount = 0;
  const described = [...settings.recordings, ...settings.apis];
  const context: SurveyContext = {
    connect,
    probe,
    calls: CallLog.of(simulation).calls,
    getReceiver: ({ to }) => activity.getServiceName(to),
    async logIn(known, route) {
      const session = connect(known.target);
      const sent: SentRequest[] = [];
      const watched: Session = {
        send: (request) => (sent.push(request), session.send(request)),
        wait: (ms) => session.wait(ms),
      };
      const entrances = listEndpoints(known.routes, [...described, ...known.apis]).filter(
        isEntrance,
      );
      const endpoints = [...entrances, ...listEndpoints([route], [])];
      ({ sentCount } = await learn(watched, endpoints, settings, sentCount));
      const { headers, cookies } = sent.findLast(({ url }) => url.startsWith(route.path)) ?? {};
      return { headers: { ...headers }, cookies: { ...cookies } };
    },
  };
  const survey = await surveyServices(context, listeners, described.length > 0);
  const { target, routes, services } = survey;
  const { data, ...recordings } = await replayRecordings(client, target, settings.recordings);
  const apis = [...recordings.apis, ...settings.apis, ...survey.apis];
  const endpoints = listEndpoints(routes, apis);
  const learned = await learn(connect(target), endpoints, { ...settings, apis, data }, sentCount);
  const notes = [...describeOthers(nodes, listeners), ...survey.notes];
  const routeCount = routes.length;
  return { ...learned, target, routeCount, services, notes, recordings, setupRequests };
}

function listClientRequests(
  { clients }: ServiceActivity,
  { calls }: CallLog,
): Exploration['setupRequests'] {
  return calls.flatMap(({ from, http }) => {
    if (http === null || !clients.has(from)) return [];
    const name = `${http.method} ${http.path.split('?')[0]!} ${http.operation ?? ''}`.trimEnd();
    return { name, status: http.status, isSuccess: isClearSuccess(http) };
  });
}

function isEntrance(endpoint: Endpoint): boolean {
  return isLogin(endpoint) || isRegistration(endpoint);
}

async function learn(
  session: Session,
  all: readonly Endpoint[],
  { apis, seedUsers, variables, data, unsupported = new Map(), onSend }: ExploreSettings,
  sentCount = 0,
): Promise<Learned & Pick<Exploration, 'operationCount' | 'untried'>> {
  const relevant = all.filter((one) => !isInfrastructure(one));
  const ordered =
    relevant.length > MAX_OPERATIONS
      ? [...relevant.filter(isEntrance).slice(0, 4), ...relevant]
      : relevant;
  const selected = [...new Set(ordered)].slice(0, MAX_OPERATIONS);
  const fallback =
    all.length > 0 ? all.slice(0, 1) : listEndpoints([{ method: 'get', path: '/' }], []);
  const endpoints = selected.length > 0 ? selected : fallback;
  const supported = endpoints.filter(({ name }) => !unsupported.has(name));
  const learner = new Learner(session, supported, {
    onSend,
    sentCount,
    seedUsers,
    variables,
    data,
    authentication:
      apis.find(({ authentication }) => authentication !== null)?.authentication ?? null,
    onProgress(done, total) {
      if (done % PROGRESS_STEP === 1) reportPhase(`trying operation ${done} of ${total}`);
    },
  });
  const learned = await learner.learn();
  const refused = endpoints.flatMap((endpoint): Lesson[] => {
    const reason = unsupported.get(endpoint.name);
    return reason === undefined
      ? []
      : [{ endpoint, attempt: null, ownItem: null, danger: null, unsupported: reason }];
  });
  const lessons = [...learned.lessons, ...refused];
  const tried = new Set(lessons.map(({ endpoint }) => endpoint));
  const untried = all.filter((endpoint) => !tried.has(endpoint)).map(({ name }) => name);
  return { ...learned, lessons, operationCount: relevant.length, untried };
}
