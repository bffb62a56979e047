import {
  matchesNodeName,
  readDateMs,
  type NodeEnv,
  type NodeHost,
  type RandomStream,
} from '../../sim/index.ts';
import { type PortHint, createHttpClient, type Destination } from './http-client/http-client.ts';
import type { HttpClient } from './http-client/types.ts';
import type { Machines } from './machines.ts';
import { getActivity, type NodeActivity } from './node-activity.ts';
import { startServiceProcess, type ServiceProcess } from './service-process.ts';

export type { HttpAnswer, HttpClient, HttpRequestOptions } from './http-client/types.ts';

const HTTP_PORT = 80;

/**
 * Runs a user-defined function as a process. `open` loads a file in that process and returns
 * its exports.
 */
export function createFunctionProcess<Api>(
  machines: Machines,
  env: NodeEnv,
  body: (api: Api, open: (file: string) => unknown) => unknown,
  createApi: (http: HttpClient, load: (name: string) => unknown) => Api,
  variables?: Readonly<Record<string, string>>,
): ServiceProcess {
  const activity = getActivity(machines.tcp.machineOf(env.id));
  return startServiceProcess(machines, env, {
    entry: `${process.cwd()}/${env.name}`,
    ...(variables !== undefined && { env: variables }),
    main: async (load, open) => {
      const choice = env.random('replicas');
      const resolve = (target: string, path: string): Destination => {
        const [service, portText] = followPublishedPort(machines, target);
        const { id, name } = pickReplica(machines, service, choice, activity);
        const { ports, lastPort } = machines.tcp.machineOf(id);
        const port = portText ?? ports[0] ?? lastPort ?? HTTP_PORT;
        return {
          node: id,
          url: new URL(path, `http://${name}:${port}`).href,
        };
      };
      const advise = (url: string): PortHint | null => getPortHint(machines, url);
      const abandon = (port: number | undefined): void => {
        abandonRequest(machines, activity, port);
      };
      const nowMs = (): number => readDateMs(env);
      const http = createHttpClient({ load, activity, resolve, advise, abandon, nowMs });
      try {
        await body(createApi(http, load), open);
      } finally {
        activity.hasFinished = true;
      }
    },
  });
}

function abandonRequest({ tcp }: Machines, activity: NodeActivity, port: number | undefined): void {
  const connection = activity.connections.findLast(({ end }) => end.route.fromPort === port);
  if (connection === undefined) return;
  connection.abandon();
  const { end } = connection;
  if (tcp.machineOf(end.peer).isSilentOn(end)) activity.hung.push(end);
}

/** After ECONNREFUSED, returns a hint: the service has exited, or it listens on other ports. */
function getPortHint({ tcp }: Machines, url: string): PortHint | null {
  const { hostname, port } = new URL(url);
  const host = tcp.simulation.hosts.find(({ name }) => name.toLowerCase() === hostname);
  if (host === undefined) return null;
  const exit = getActivity(tcp.machineOf(host.id)).exits.at(-1);
  if (exit?.incarnation === host.incarnation && exit.isRestartedByPolicy !== true) {
    const log = exit.lastLogLine === null ? '' : ` Last log line: ${exit.lastLogLine}`;
    return {
      failure: 'peer-exited',
      hint: `: ${host.name} exited with code ${exit.code} and was not restarted.${log}`,
    };
  }
  if (host.program === null) return null;
  const { ports } = tcp.machineOf(host.id);
  const target = port === '' ? HTTP_PORT : Number(port);
  if (ports.includes(target)) return null;
  const where = ports.length === 0 ? 'on no port' : `on ${ports.join(', ')}`;
  return { failure: 'other', hint: `: ${host.name} listens ${where}, not on ${target}` };
}

/** Splits `service:port`. A published port on `localhost` stands for its destination. */
function followPublishedPort({ tcp }: Machines, target: string): [string, string | undefined] {
  const [host, port] = target.split(':') as [string, string?];
  const published = host === 'localhost' ? tcp.hostTable.findPublished(Number(port)) : undefined;
  return published === undefined ? [host, port] : [published.service, String(published.port)];
}

/** Returns the node with this name, or a random one of its numbered replicas. */
function pickReplica(
  { tcp }: Machines,
  service: string,
  choice: RandomStream,
  activity: NodeActivity,
): NodeHost {
  const { hosts } = tcp.simulation;
  const exactMatch = hosts.find(({ name }) => name === service);
  if (exactMatch !== undefined) return exactMatch;
  const numbered = hosts.filter(({ name }) => matchesNodeName(name, service));
  const named = tcp.hostTable.findNodes(service);
  const replicas = named.length > 0 ? named : numbered;
  if (replicas.length > 0) return choice.pick(tcp.hostTable.preferInService(replicas));
  activity.unknownHosts.add(service);
  throw new Error(
    `unknown service '${service}'. Available names: ${hosts.map(({ name }) => name).join(', ')}`,
  );
}
