import type { NodeActivity } from '../runtime/index.ts';
import { CallLog, type Call, type NodeId, type Simulation } from '../../sim/index.ts';
import { formatDuration } from '../../scenario/spec/units.ts';
import { findFinalExit, ServiceActivity } from '../activity/service-activity.ts';
import { quoteCause, quoteLogLine } from '../activity/service-notes.ts';
import { formatTime, isPending, isWork, listConnections } from './service-state.ts';
import { isSubscription, listWorkSources, type WorkSource } from './work-sources.ts';

/** The last state of a process. `state` is part of failure signatures. */
export interface WorkerFate {
  readonly state: 'exited' | 'waits on a dead connection' | 'is disconnected' | 'stopped';
  readonly sentence: string;
  /** The calls that the sentence quotes. */
  readonly calls: readonly Call[];
}

/**
 * Describes what a service is doing now, in a sentence that starts with its name. The run needs a call
 * log.
 */
export function describeWorker(simulation: Simulation, node: NodeId): Omit<WorkerFate, 'state'> {
  const service = ServiceActivity.find(simulation)?.services.get(node);
  if (service === undefined)
    return { sentence: `${simulation.nameOf(node)} is not a Node.js service.`, calls: [] };
  const [source] = listWorkSources(simulation, node);
  return findFate(service, source);
}

/** @param source The work that the process should be taking, if that is known. */
export function findFate(service: NodeActivity, source: WorkSource | undefined): WorkerFate {
  const { name, isDown } = service.machine.host;
  if (isDown) return { state: 'exited', sentence: `${name} ${describeExit(service)}`, calls: [] };
  const [state, text, call] = describeCalls(service, source);
  const sentence = `${name} ${text}.${quoteLogLine(service.lastLogLine)}`;
  return { state, sentence, calls: call === undefined ? [] : [call] };
}

function describeExit(service: NodeActivity): string {
  const exit = findFinalExit(service);
  if (exit === undefined) return `is down.${quoteLogLine(service.lastLogLine)}`;
  const restart =
    exit.isRestartedByPolicy === true ? ', and its restart is pending' : ' and was not restarted';
  return `exited with code ${exit.code} at ${formatDuration(exit.atUs)}${restart}.${quoteCause(exit)}`;
}

function describeCalls(
  service: NodeActivity,
  source: WorkSource | undefined,
): readonly [state: WorkerFate['state'], text: string, quoted?: Call | undefined] {
  const { id, simulation } = service.machine.host;
  const connections = listConnections(ServiceActivity.find(simulation)!, service);
  const calls = CallLog.of(simulation).calls.filter(
    ({ from, kind, sent }) => from === id && kind !== 'push' && sent.atUs >= service.startedUs,
  );
  const peer = ({ to }: Call): string => simulation.nameOf(to);
  const since = ({ sent }: Call): string => formatTime(simulation, sent);
  const waits = (call: Call): string =>
    `has waited since ${since(call)} for ${peer(call)} to respond to ${call.text}`;

  const dead = calls.find(
    (call) =>
      connections.get(call.connection) === false &&
      call.kind !== 'connect' &&
      (isPending(call) || isSubscription(call)),
  );
  if (dead !== undefined) {
    const wait = isPending(dead)
      ? waits(dead)
      : `sent ${dead.text} at ${since(dead)} and waits for messages`;
    return [
      'waits on a dead connection',
      `${wait}, on a connection that ${peer(dead)} no longer has`,
      dead,
    ];
  }

  const subscription = source?.calls.at(-1);
  const cancellation = subscription?.intake?.cancelledBy;
  if (cancellation !== undefined)
    return [
      'stopped',
      `did not subscribe again after ${peer(subscription!)} ended its subscription with ${(cancellation.response ?? cancellation).text} at ${since(cancellation)}`,
      cancellation,
    ];

  const server = source?.server ?? calls.at(-1)?.to;
  const toServer = calls.filter(({ to }) => to === server);
  const idle = service.listTimers().length === 0 ? ', and has no timer' : '';
  if (server === undefined) return ['stopped', `is running and has called no other service${idle}`];
  const last = toServer.at(-1);
  if (!toServer.some(({ connection }) => connections.get(connection) === true)) {
    const attempt =
      last === undefined
        ? ''
        : `. It last sent ${last.text} at ${since(last)}${describeResult(last)}`;
    return [
      'is disconnected',
      `has no connection to ${simulation.nameOf(server)}${idle}${attempt}`,
      last,
    ];
  }

  const asked = source?.calls.at(-1) ?? toServer.findLast(isWork) ?? last!;
  const pending = isPending(asked) ? asked : calls.find((call) => isPending(call) && isWork(call));
  if (pending !== undefined) return ['stopped', waits(pending), pending];
  return [
    'stopped',
    `is connected to ${peer(asked)}${idle}. It last sent ${asked.text} at ${since(asked)}${describeResult(asked)}`,
    asked,
  ];
}

function describeResult({ received, response, ended }: Call): string {
  if (received !== null) return response!.isError ? `, which failed with ${response!.text}` : '';
  if (ended === null) return '';
  return `, and the connection ${ended === 'timeout' ? 'timed out' : `was ${ended}`} before the response`;
}
