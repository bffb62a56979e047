import type { NodeHost } from '../../sim/index.ts';
import { ServiceActivity } from '../activity/service-activity.ts';
import { PROBE_NODE } from './command-probes.ts';
import type { ServiceOrigin } from '../project/index.ts';
import { getPlace } from './origin.ts';
import type { PlannedService } from './plan.ts';
import { Restarter } from './restarter.ts';
import type { SetupProblem } from './setup-problem.ts';

/** The end of a process that no fault caused. */
export interface ProcessEnd {
  readonly code: number;
  /** The uncaught exception that ended it. */
  readonly error: Error | undefined;
  readonly willRestart: boolean;
}

interface Timeout {
  readonly timeout: string;
  readonly lastEnd: ProcessEnd | null;
  /** The result of the health check's last attempt. */
  readonly lastFailure: string | null;
}

const LONGER = 'or increase `ready.timeout`';

export function describeEarlyExit(
  service: PlannedService,
  host: NodeHost,
  { code, error, willRestart }: ProcessEnd,
): SetupProblem {
  const restarts = (Restarter.find(host)?.count ?? 0) - Number(willRestart);
  const attempts = restarts === 0 ? '' : `, in each of ${restarts + 1} attempts`;
  const context = { place: getPlace(service.origin, 'command'), error, logs: collectLogs([host]) };
  if (code === 0)
    return {
      ...context,
      message: `${host.name} exited with code 0 before it was ready`,
      fix: 'keep it running, or replace `ready` with job: true if it is meant to run once',
    };
  const fix =
    adviseOnConnection(host) ??
    `correct this error${service.isProgram ? `. If it does not occur outside the simulation, check the environment variables of ${service.name}: the host's are not inherited` : ''}`;
  const message =
    service.job === true
      ? `the job ${host.name} failed with exit code ${code}${attempts}`
      : `${host.name} exited with code ${code} during set-up${attempts}`;
  return { ...context, message, fix, ...(service.job === true && { job: host.name }) };
}

export function describeTimeout(
  service: PlannedService,
  host: NodeHost,
  { timeout, lastEnd, lastFailure }: Timeout,
): SetupProblem {
  const logs = collectLogs([host]);
  if (lastEnd !== null && (host.isDown || Restarter.find(host)!.count > 1)) {
    const times = Restarter.find(host)!.count;
    return {
      place: getPlace(service.origin, 'command'),
      message: `${host.name} did not ${service.job === true ? 'complete' : 'become ready'} within ${timeout}: it exited ${times === 1 ? 'once' : `${times} times`}, last with code ${lastEnd.code}`,
      fix: 'correct the cause of this failure, because restarts do not help',
      error: lastEnd.error,
      logs,
    };
  }
  if (service.job === true)
    return {
      place: getPlace(service.origin, 'command'),
      job: host.name,
      message: `the job ${host.name} did not exit within ${timeout}`,
      fix: `close its connections and timers when it is done, ${LONGER}`,
      logs,
    };
  const [reason, fix] = explainCheck(service, host, lastFailure);
  return {
    place: getPlace(service.origin, service.ready === undefined ? undefined : 'ready'),
    message: `${host.name} did not become ready within ${timeout}: ${reason}`,
    fix: `${fix}, ${LONGER}`,
    logs:
      service.ready?.command === undefined
        ? logs
        : [
            ...logs,
            ...collectLogs(host.simulation.hosts.filter(({ name }) => name === PROBE_NODE)),
          ],
  };
}

function explainCheck(
  { ready = {} }: PlannedService,
  host: NodeHost,
  lastFailure: string | null,
): readonly [reason: string, fix: string] {
  const { http, port, log, command } = ready;
  const result = lastFailure ?? 'no result';
  if (log !== undefined)
    return [`no log line contains ${JSON.stringify(log)}`, 'use text that the service prints'];
  if (command !== undefined)
    return [
      `\`${[command].flat().join(' ')}\` failed (${result})`,
      'correct the command or the service',
    ];
  const ports = ServiceActivity.find(host.simulation)?.tcp.machineOf(host.id).ports ?? [];
  if (ports.length === 0)
    return ['it does not listen on any port', 'check what the service is waiting for'];
  if (port !== undefined && !ports.includes(port))
    return [
      `it listens on ${ports.join(', ')}, not on ${port}`,
      `use port ${ports[0]!} in the health check`,
    ];
  return [
    `GET ${http ?? '/'} on port ${port ?? ports[0]!} failed (${result})`,
    'use a path that responds with a status below 400',
  ];
}

/** @param end The end of the process that ran `setup`, or null if it ran out of time. */
export function describeHookFailure(
  origin: ServiceOrigin,
  host: NodeHost,
  end: ProcessEnd | null,
  timeout: string,
): SetupProblem {
  const { simulation } = host;
  const connections = ServiceActivity.find(simulation)?.clients.get(host.id)?.connections ?? [];
  const peer = simulation.hosts[connections.at(-1)?.end.peer ?? -1];
  const context = {
    place: getPlace(origin),
    isInHook: true,
    logs: collectLogs(peer === undefined ? [host] : [host, peer]),
  };
  if (end === null)
    return {
      ...context,
      message: `setup did not finish within ${timeout}`,
      fix: 'make sure that every promise that it awaits settles',
    };
  return {
    ...context,
    message:
      end.error === undefined ? `setup exited with code ${end.code}` : 'setup threw an error',
    fix: 'correct `setup`. If it calls a service that is still starting, give that service a `ready` check',
    error: end.error,
  };
}

function collectLogs(hosts: readonly NodeHost[]): SetupProblem['logs'] {
  return hosts.map(({ id, name, simulation }) => {
    const activity = ServiceActivity.find(simulation);
    return [name, (activity?.services.get(id) ?? activity?.clients.get(id))?.logTail ?? []];
  });
}

/** Returns null unless the program's last connection to another node failed. */
function adviseOnConnection({ id, name, simulation }: NodeHost): string | null {
  const activity = ServiceActivity.find(simulation);
  const last = activity?.services.get(id)?.connections.at(-1);
  const peer = simulation.hosts[last?.end.peer ?? -1];
  if (last === undefined || last.isOpen || peer === undefined || peer.id === id) return null;
  const { toPort } = last.end.route;
  const { ports } = activity!.tcp.machineOf(peer.id);
  const fix =
    ports.length > 0 && !ports.includes(toPort)
      ? `Use port ${ports[0]!}, on which ${peer.name} listens`
      : 'Make it depend on that service, or give it a restart policy such as on-failure';
  return `${name} could not connect to ${peer.name}:${toPort}. ${fix}`;
}
