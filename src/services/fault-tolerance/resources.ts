import { fact, type Fact } from '../../checker/index.ts';
import type { NodeActivity } from '../runtime/index.ts';
import type { Call } from '../../sim/index.ts';
import { formatDuration } from '../../scenario/spec/units.ts';
import type { CheckPhase } from './check-phase.ts';
import { listConnections } from './service-state.ts';
import { groupTimers } from './timer-levels.ts';
import { nameService } from '../activity/service-activity.ts';
import type { FailurePlace } from '../../scenario/run/run-result.ts';

const START_UP_US = 1_000_000;
const MAX_CODE_LENGTH = 100;

/**
 * The connections of a process to one server, its timers with one delay and callback, or its
 * descriptors of one file.
 */
export interface ResourceGroup {
  readonly owner: NodeActivity;
  readonly type: 'connections' | 'timers' | 'files';
  /** Identifies the group among those of its owner, in any run. */
  readonly key: string;
  /** The same for all replicas, and after an edit elsewhere. */
  readonly place: FailurePlace;
  readonly count: number;
  /** How many of them neither start-up nor a pool can explain. */
  readonly surplus: number;
  /** The plural noun for messages: `connections to db`. */
  readonly noun: string;
  /** Describes where they come from. */
  describeOrigin(): Fact;
}

export function listResources(phase: CheckPhase, owner: NodeActivity): ResourceGroup[] {
  if (owner.machine.host.isDown) return [];
  return [
    ...listConnectionGroups(phase, owner),
    ...listTimerGroups(phase, owner),
    ...listFileGroups(owner),
  ];
}

function listConnectionGroups(phase: CheckPhase, owner: NodeActivity): ResourceGroup[] {
  const { simulation, activity } = phase;
  const { id } = owner.machine.host;
  const open = listConnections(activity, owner);
  const calls = phase.calls.filter(({ from, connection }) => from === id && open.has(connection));
  const firstRequest = phase.calls.find(
    ({ to, kind, read }) =>
      to === id && kind === 'request' && (read?.atUs ?? -1) >= owner.startedUs,
  );
  const readyUs = Math.min(owner.startedUs + START_UP_US, firstRequest?.read!.atUs ?? Infinity);
  const connections = Map.groupBy(calls, ({ connection }) => connection).values();
  return [...Map.groupBy(connections, ([connect]) => connect!.to)].map(([peer, group]) => {
    const abandoned = listAbandoned(group.filter(([connect]) => connect!.sent.atUs >= readyUs));
    return {
      owner,
      type: 'connections',
      key: `connections ${peer}`,
      place: { peer: nameService(simulation, peer) },
      count: group.length,
      surplus: abandoned.length,
      noun: `connections to ${simulation.nameOf(peer)}`,
      describeOrigin: () => {
        const sample = abandoned.at(-2) ?? group.at(-1)!;
        const { site } = sample[0]!;
        const last = sample.at(-1)!;
        const use =
          last.kind === 'connect'
            ? fact`never carried a request`
            : fact`was last used for ${last.text}${last.site === null ? '' : ` (${last.site})`}`;
        return site === null
          ? fact`One of them ${use}.`
          : fact`One of them was opened at ${site} and ${use}.`;
      },
    };
  });
}

/**
 * A pool opens a connection only while its others are busy. This finds the longest series of
 * connections in which each was opened after the previous one had been used for the last time.
 */
function listAbandoned(connections: readonly Call[][]): Call[][] {
  const getLastUseUs = (calls: readonly Call[]): number => {
    const { sent, received } = calls.at(-1)!;
    return (received ?? sent).atUs;
  };
  const series: Call[][] = [];
  for (const calls of connections.toSorted((a, b) => getLastUseUs(a) - getLastUseUs(b))) {
    const previous = series.at(-1);
    if (previous === undefined || calls[0]!.sent.atUs > getLastUseUs(previous)) series.push(calls);
  }
  return series;
}

function listTimerGroups({ timerLevels }: CheckPhase, owner: NodeActivity): ResourceGroup[] {
  const { host } = owner.machine;
  return [...groupTimers(owner)].map(([key, timers]) => {
    const { repeats, delayMs, code, findSite } = timers.at(-1)!;
    const count = timers.length;
    const firstLevel = timerLevels.findFirstLevel(host.id, key) ?? count;
    const shortCode = code.replaceAll(/\s+/g, ' ').slice(0, MAX_CODE_LENGTH);
    return {
      owner,
      type: 'timers',
      key,
      place: { function: shortCode },
      count,
      surplus: count - Math.min(firstLevel, 16),
      noun: `${repeats ? 'intervals' : 'timeouts'} of ${formatDuration(delayMs * 1_000)}`,
      describeOrigin: () => {
        const site = findSite?.() ?? null;
        return site === null
          ? fact`Their callback is ${shortCode}`
          : fact`They are created at ${site}.`;
      },
    };
  });
}

/** A program may keep each of its files open, but it needs no file twice, and no deleted one. */
function listFileGroups(owner: NodeActivity): ResourceGroup[] {
  const groups = Map.groupBy(owner.listOpenFiles(), ({ inode }) =>
    inode.links === 0 ? null : inode,
  );
  return [...groups].map(([inode, files]) => {
    const { name } = files.at(-1)!.location;
    return {
      owner,
      type: 'files',
      key: `files ${inode?.number ?? 'deleted'}`,
      place: {},
      count: files.length,
      surplus: files.length - (inode === null ? 0 : 1),
      noun: inode === null ? 'deleted files open' : `descriptors of the ${inode.kind} ${name}`,
      describeOrigin: () =>
        fact`The last one was opened as ${name}, and never closed. Node.js crashes when it collects such a FileHandle.`,
    };
  });
}
