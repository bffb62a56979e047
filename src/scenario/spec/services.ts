import { relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import type { Machines } from '../../services/runtime/machines.ts';
import type { HttpClient } from '../../services/runtime/service-client.ts';
import type { Recorder } from '../../protocols/kit/protocol.ts';
import { SERVERS } from '../../services/servers/catalogue.ts';
import type { Server } from '../../services/servers/server.ts';
import type { NodeEnv } from '../../sim/engine/env.ts';
import type { Watchdog } from '../../sim/engine/ports.ts';
import { checkServices } from '../compile/check-services.ts';
import { clusterOf } from '../compile/node-source.ts';
import type { NodeBuilder, NodeSource, NodeSources } from '../compile/node-source.ts';
import type { DoneRequest } from '../checks/services/done-twice.ts';
import { ServiceActivity, type ServiceSetup } from '../checks/services/service-activity.ts';
import { listIgnoredSettings } from '../checks/services/service-environment.ts';
import type { Kernel, Watched } from '../checks/services/service-watch.ts';
import { parseDurationUs } from './units.ts';
import { UnsupportedFeatureError } from '../run/unsupported-feature-error.ts';

/** An unmodified Node.js program that runs in the simulation. */
export interface Service {
  /** Relative to the working directory, or a `file:` URL. JavaScript or TypeScript, no build needed. */
  readonly entry: string | URL;
  /** Under `api` the nodes api1, api2, ... Default: one node, api. */
  readonly replicas?: number;
  readonly env?: Readonly<Record<string, string>>;
  readonly argv?: readonly string[];
}

/** The argument of a `client` function, for sending requests and recording their results. */
export interface ServiceClient {
  /** Its number among the clients, from 0. */
  readonly id: number;
  readonly http: HttpClient;
  /** Records what it asks and learns, for the history that is judged. */
  readonly record: Recorder;
  /** In simulated time: `'250ms'`, or a number of milliseconds. */
  readonly wait: (time: string | number) => Promise<void>;
}

/** The services of a simulation and their clients. */
export interface ServiceOptions {
  /** Unmodified programs by the names under which they find each other, and servers beside them: `redis()`. */
  readonly services?: Readonly<
    Record<string, Service | NodeSource | readonly [NodeSource, number]>
  >;
  readonly nodes?: NodeSources;
  /** What each client does. */
  readonly client?: (client: ServiceClient) => Promise<void>;
  /**
   * How many run {@link client} (default 1), or a file that exports `client` and how many run that, or the names of {@link nodes} that
   * are clients.
   */
  readonly clients?: number | readonly string[] | ClientFile;
  /** HTTP statuses of 400 and above that the test expects, such as `[409]`. They count as success. */
  readonly expectedStatuses?: readonly number[];
}

/** Clients as a file of their own. */
export interface ClientFile {
  /** A file that exports `client`: relative to the working directory, or a `file:` URL. */
  readonly entry: string | URL;
  /** Default: 1. */
  readonly count?: number | undefined;
}

/** The same in nodes alone, clients last. */
export interface NodesOfServices {
  readonly nodes: NodeSources;
  readonly clients: readonly string[];
  /** Absent: no services are among them. */
  readonly watched?: Watched;
}

const CLIENT = 'client';

type Inside = typeof import('../../services/runtime/inside.ts');

let inside: Inside | null = null;
// What is loaded belongs to the thread, as modules do.
const loading: Promise<void>[] = [];

/** To be awaited before a simulation with services runs: their world is loaded only for them. */
export async function servicesReady(): Promise<void> {
  await Promise.all(loading);
}

/** The world of services; null: nobody has asked for any. */
export function insideOfServices(): Inside | null {
  return inside;
}

/** For a new run; null where no services have been asked for. */
export function watchdogForServices(): Watchdog | null {
  return inside?.serviceWatchdog() ?? null;
}

function loadInside(): void {
  if (loading.length > 0) return;
  loading.push(
    import('../../services/runtime/inside.ts').then((loaded) => {
      inside = loaded;
    }, rejectRuntime),
  );
}

/** The service runtime reads Node's own library while it loads, so a new release or a flag can break it. */
function rejectRuntime(error: unknown): never {
  const feature = `Node.js ${process.version}`;
  const message =
    `splitbrain cannot run services on ${feature}: its runtime failed to load (${String(error)}). ` +
    'Update splitbrain, use a supported release, or remove flags that change built-in objects, such as --frozen-intrinsics.';
  throw new UnsupportedFeatureError([{ node: '', feature, message }]);
}

/** A server of the catalogue, by its name there. */
export function serverNamed(name: string, options: object): NodeBuilder {
  loadInside();
  let server: Server | null = null;
  loading.push(
    SERVERS[name]!.load().then((make) => {
      server = make(options as never);
    }),
  );
  const builder: NodeBuilder = (env) => {
    const machines = inside!.machinesOf(env);
    return server!(machines, env, (start) => inside!.serviceProcess(machines, env, start));
  };
  if (SERVERS[name]!.hasRoutes === true)
    Object.defineProperty(builder, 'requests', {
      get: () => (server as { readonly requests?: unknown } | null)?.requests ?? [],
    });
  return clusterOf(builder, options);
}

export function nodesOfServices(options: ServiceOptions): NodesOfServices {
  checkServices(options);
  const { services = {}, nodes = {} } = options;
  const { client, clients } = askersIn(options);
  const names = [...Object.keys(services), ...Object.keys(nodes)];
  const taken =
    client === undefined
      ? undefined
      : takenByClient(names, typeof clients === 'number' ? clients : 1);
  if (taken !== undefined)
    throw new TypeError(`"${taken}" is the name of a client: give the service another name`);
  if (Object.keys(services).length > 0 || client !== undefined) loadInside();
  const setup = createSetup(options, client !== undefined);
  const started = Object.entries(services).map(([name, source]) => {
    if (typeof source === 'function')
      return [name, 'members' in source ? ([source, source.members] as const) : source] as const;
    if (isCounted(source)) return [name, source];
    const { replicas } = source;
    const node = nodeOf(name, source, setup);
    return [name, replicas === undefined ? node : ([node, replicas] as const)];
  });
  const asking =
    client === undefined
      ? {}
      : { [CLIENT]: [clientOf(client, setup), typeof clients === 'number' ? clients : 1] as const };
  const clientNames = [
    ...(typeof clients === 'number' ? [] : clients),
    ...(client === undefined ? [] : [CLIENT]),
  ];
  const watched = watchedOf(services, clientNames);
  return {
    ...(watched === null ? {} : { watched }),
    nodes: { ...(Object.fromEntries(started) as NodeSources), ...nodes, ...asking },
    clients: clientNames,
  };
}

function createSetup(
  { services = {}, expectedStatuses = [] }: ServiceOptions,
  hasClients: boolean,
): ServiceSetup {
  const isErrorStatus = (status: number): boolean =>
    Number.isInteger(status) && status >= 400 && status < 600;
  if (!Array.isArray(expectedStatuses) || !expectedStatuses.every(isErrorStatus))
    throw new TypeError('expectedStatuses: expected statuses from 400 to 599, such as [409]');
  const mocks = Object.keys(services).filter((name) => hasRecords(services[name]!));
  return { hasClients, mocks, expectedStatuses };
}

/** The first of these names that one of `count` clients has already. */
export function takenByClient(names: readonly string[], count: number): string | undefined {
  return names.find(
    (name) => name === CLIENT || (/^client[1-9]\d*$/.test(name) && Number(name.slice(6)) <= count),
  );
}

/** What there is to look at; null: nothing. */
function watchedOf(
  services: NonNullable<ServiceOptions['services']>,
  clients: readonly string[],
): Watched | null {
  const programs = Object.entries(services).flatMap(([name, source]) => {
    if (typeof source === 'function' || isCounted(source)) return [];
    const { replicas } = source;
    if (replicas === undefined) return [name];
    return Array.from({ length: replicas }, (_, index) => `${name}${index + 1}`);
  });
  if (programs.length === 0) return null;
  const done = Object.entries(services).flatMap(([name, source]) =>
    hasRecords(source) ? [[name, () => source.requests] as const] : [],
  );
  return { programs: new Set(programs), clients, done: new Map(done) };
}

function isCounted(source: object): source is readonly [NodeSource, number] {
  return Array.isArray(source);
}

function hasRecords(source: object): source is { readonly requests: readonly DoneRequest[] } {
  return 'requests' in source;
}

/** The kernel of a node's machine, for who watches it. */
export function kernelOf(env: NodeEnv): Kernel {
  const { tcp, files } = inside!.machinesOf(env);
  return { tcp: tcp.machineOf(env.id), files: files.machineOf(env.id) };
}

type Body = (client: ServiceClient, open: (file: string) => unknown) => Promise<void>;

/** Who asks: a function, or a file that exports one. */
function askersIn({ client, clients = client === undefined ? [] : 1 }: ServiceOptions): {
  readonly client?: Body;
  readonly clients: number | readonly string[];
} {
  if (typeof clients === 'object' && 'entry' in clients) {
    const { entry, count = 1 } = clients;
    return { client: clientIn(pathOf(entry)), clients: count };
  }
  return client === undefined ? { clients } : { client, clients };
}

/** Its module graph is that of the simulated client: what it imports sees simulated time, too. */
function clientIn(file: string): Body {
  return async (doors, open) => {
    const exported = (await open(file)) as { readonly client?: unknown };
    if (typeof exported.client !== 'function')
      throw new TypeError(
        `${relative(process.cwd(), file)} exports no function \`client\`: write \`export async function client({ http, record, wait }) { ... }\` there`,
      );
    await (exported.client as (client: ServiceClient) => Promise<void>)(doors);
  };
}

/** Has the node's activity recorded, and returns the machines that it runs on. */
function registerNode(env: NodeEnv, role: 'client' | 'service', setup: ServiceSetup): Machines {
  const machines = inside!.machinesOf(env);
  const activity = inside!.getActivity(machines.tcp.machineOf(env.id));
  ServiceActivity.register(machines.tcp, activity, role, setup);
  return machines;
}

function pathOf(entry: string | URL): string {
  return entry instanceof URL ? fileURLToPath(entry) : resolve(entry);
}

function nodeOf(
  name: string,
  { entry, env = {}, argv = [] }: Service,
  setup: ServiceSetup,
): NodeBuilder {
  const file = pathOf(entry);
  const ignored = listIgnoredSettings(env);
  return (node) => {
    const machines = registerNode(node, 'service', setup);
    if (ignored.length > 0)
      machines.tcp.simulation.limits.note({
        kind: 'ignored-setting',
        message: `These settings of ${name} have no effect in a simulation: ${ignored.join(', ')}.`,
      });
    return inside!.serviceProcess(machines, node, { entry: file, env, argv });
  };
}

function clientOf(body: Body, setup: ServiceSetup): NodeBuilder {
  return (env, record) =>
    inside!.clientProcess(registerNode(env, 'client', setup), env, body, (http) => ({
      id: Number(env.name.slice(CLIENT.length)) - 1,
      http,
      record,
      wait: (time) =>
        env.sleepAsync(typeof time === 'number' ? time * 1_000 : parseDurationUs(time)),
    }));
}
