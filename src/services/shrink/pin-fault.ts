// When other faults are removed, a fault at a fixed time may miss the few milliseconds in which it
// did harm. A request trigger still hits them.

import {
  writeDuration,
  type FaultEntry,
  type RunResult,
  type TriggerEntry,
} from '../../scenario/index.ts';
import {
  CallLog,
  getFaultDefinition,
  matchesCall,
  type Call,
  type CallStage,
  type FaultReport,
} from '../../sim/index.ts';
import { omit } from '../../util/index.ts';

type RequestEntry = Extract<TriggerEntry, { readonly request: string }>;

/** A call that was in flight when a fault struck, and the last stage that it had reached. */
interface Hit {
  readonly call: Call;
  readonly stage: CallStage;
  readonly atUs: number;
}

/** Each call that is tried costs a run. */
const MAX_CALLS = 2;
/** The first calls on a connection belong to the recovery from the fault that preceded it. */
const MAX_RECOVERY_CALLS = 8;
/** A fault does not depend on the timing of a call that has been waiting for longer. */
const MAX_AGE_US = 1_000_000;
const SECOND_US = 1_000_000;

/**
 * Returns versions of a fault that each start on a call that it hit in `run`, most recent first.
 * `earlier` are the reports of the faults that remain in the schedule.
 */
export function pinFault(
  fault: FaultEntry,
  earlier: readonly FaultReport[],
  run: RunResult,
): FaultEntry[] {
  const { on, keys } = getFaultDefinition(fault.kind);
  if (on === 'clock') return [];
  const report = run.faults.find(({ id }) => id === fault.id)!;
  const { simulation } = run.world;
  const { originUs } = simulation;
  const broken = 'which' in keys && fault.which !== 'all' ? report.connections?.[0] : undefined;
  const struckUs = broken?.atUs ?? report.startUs!;
  const isInvolved = ({ connection, from, to }: Call): boolean =>
    broken === undefined
      ? report.targets.length === 0 ||
        [from, to].some((node) => report.targets.includes(simulation.nameOf(node)))
      : connection === broken.connection;
  const { calls } = CallLog.of(simulation);
  const nowUs = originUs + struckUs;
  const hits = calls
    .filter(isInvolved)
    .flatMap((call) => findHit(call, nowUs) ?? [])
    .filter(({ atUs }) => atUs >= Math.max(originUs, nowUs - MAX_AGE_US))
    .sort((a, b) => b.atUs - a.atUs)
    .slice(0, MAX_CALLS)
    .map((hit) => skipConnect(hit, calls));
  const previous = earlier.toSorted((a, b) => a.startUs! - b.startUs!).at(-1);
  // A connection fault without these keys breaks the connection of its request.
  const action = broken === undefined ? fault : omit(fault, 'from', 'to', 'which');
  return hits.map((hit): FaultEntry => {
    const { call, stage, atUs } = hit;
    const when: RequestEntry = {
      request: call.pattern,
      from: simulation.nameOf(call.from),
      to: simulation.nameOf(call.to),
      ...(stage === 'delivered' ? {} : { on: stage }),
      ...selectOccurrence(hit, calls, previous, originUs),
      // A much later fault could overlap the user's final checks.
      before: writeDuration((Math.floor(struckUs / SECOND_US) + 2) * SECOND_US),
    };
    // Only a call that is being served can be hit at different stages of its work.
    const delayUs = stage === 'delivered' ? nowUs - atUs : 0;
    const after = delayUs === 0 ? {} : { after: writeDuration(delayUs) };
    const { id, ...rest } = omit(action, 'at', 'when', 'after');
    return { id, when, ...after, ...rest };
  });
}

function findHit(call: Call, nowUs: number): Hit | null {
  const { expectsResponse, received, endedAt } = call;
  const isOver = expectsResponse
    ? (received?.atUs ?? Infinity) <= nowUs
    : (call.delivered?.atUs ?? Infinity) < nowUs;
  if (isOver || (endedAt?.atUs ?? Infinity) < nowUs) return null;
  for (const stage of ['answered', 'delivered', 'sent'] as const) {
    const atUs = call[stage]?.atUs ?? Infinity;
    if (atUs <= nowUs) return { call, stage, atUs };
  }
  return null;
}

/** The number of refused attempts to connect varies, but the first call after them is the same. */
function skipConnect(hit: Hit, calls: readonly Call[]): Hit {
  if (hit.call.kind !== 'connect') return hit;
  const call = calls.find(
    ({ connection, indexOnConnection }) =>
      connection === hit.call.connection && indexOnConnection === 1,
  );
  return call === undefined ? hit : { call, stage: 'sent', atUs: call.sent.atUs };
}

/** Returns the keys of a trigger that tell the hit apart from earlier calls of its kind. */
function selectOccurrence(
  { call, stage, atUs }: Hit,
  calls: readonly Call[],
  previous: FaultReport | undefined,
  originUs: number,
): Pick<RequestEntry, 'since' | 'sinceFault' | 'newConnection' | 'nth'> {
  const matches = calls
    .filter(({ from, to }) => from === call.from && to === call.to)
    .filter((other) => (other[stage]?.atUs ?? Infinity) < atUs && matchesCall(call.pattern, other));
  const isOnConnection = ({ connection }: Call): boolean => connection === call.connection;
  const openedUs = calls.find(isOnConnection)!.sent.atUs - originUs;
  if (
    previous !== undefined &&
    openedUs >= previous.startUs! &&
    call.indexOnConnection <= MAX_RECOVERY_CALLS
  ) {
    const nth = matches.filter(isOnConnection).length + 1;
    return { sinceFault: previous.id, newConnection: true, ...(nth === 1 ? {} : { nth }) };
  }
  const lastUs = matches.reduce((us, other) => Math.max(us, other[stage]!.atUs), -1);
  if (lastUs < originUs) return {};
  const middleUs = (lastUs + atUs) / 2 - originUs;
  return { since: writeDuration(Math.floor(middleUs / 1_000) * 1_000) };
}
