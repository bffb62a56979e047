// Causes that lie inside one process: its last input, its previous exit, its clock or its disk.

import { describeOutcome } from '../../../report/text/describe-fault.ts';
import { formatSeconds } from '../../../report/text/format.ts';
import { getReport, listLocalFaults } from '../call-faults.ts';
import type { Lead } from '../lead.ts';
import { getEndEvent, isMessage, type IndexedRow, type RunRecord } from '../run-record.ts';
import {
  findDisconnect,
  findOnset,
  findShutdown,
  listFinalExits,
  listShutdownCalls,
} from '../service-history.ts';
import type { CauseFinder } from './cause.ts';

/** Pushes that follow each other this closely are one event. */
const BURST_US = 100_000;

/** Returns the final exits of the lead's service, if an exception ended it. */
function listCrashExits(run: RunRecord, lead: Lead): IndexedRow[] {
  const node = lead.nodes[0] ?? lead.deadNode;
  const exits = node === undefined ? [] : listFinalExits(run, node, lead.endEvent);
  return run.result.failures.some(({ event }) => event === exits[0]?.event) ? exits : [];
}

/** Finds what a service had just received when it crashed, or that it was starting or stopping. */
export const findCrashTrigger: CauseFinder = ({ run, lead, earlier }, say) => {
  const [crash, previous] = listCrashExits(run, lead);
  if (crash === undefined) return null;
  const { node } = crash;
  const start = `${say.name(crash.node)} crashed just after it had received`;
  const answered = earlier.find(
    ({ from, received, routine, response }) =>
      from === node && received?.event === crash.event && (routine === null || response!.isError),
  );
  if (answered !== undefined)
    return {
      sentence:
        answered.kind === 'connect'
          ? `${say.failure(answered)} It crashed in that moment.`
          : `${start} ${say.text(answered.response!.text)} from ${say.name(answered.to)}, in response to ${say.callAt(answered)}.`,
      calls: [answered],
    };
  const request = earlier.find(({ to, read }) => to === node && read?.event === crash.event);
  if (request !== undefined)
    return {
      sentence: `${start} ${say.call(request)} from ${say.name(request.from)}.`,
      calls: [request],
    };
  const shutdown = findShutdown(run, crash);
  if (shutdown !== undefined)
    return {
      sentence: `${say.name(crash.node)} crashed while it was shutting down after SIGTERM${say.fault(shutdown)}.`,
      calls: listShutdownCalls(run, crash),
      faults: [shutdown],
    };
  return previous === undefined
    ? null
    : { sentence: `${say.exit(previous)}, and crashed after its restart.`, calls: [] };
};

/** A library can turn the end of an idle connection into an error that names no socket. */
export const findFatalDisconnect: CauseFinder = ({ run, lead, earlier }, say) => {
  const [crash] = listCrashExits(run, lead);
  if (crash === undefined) return null;
  const { node } = crash;
  const segment = findDisconnect(run, crash);
  if (segment === undefined) return null;
  const connect = run.getConnect(segment.connection);
  if (connect === undefined) return null;
  const peer = connect.from === node ? connect.to : connect.from;
  const exits = run.listExits(peer, connect.sent.event, crash.event).slice(0, 1);
  const fact = `${say.name(crash.node)} crashed just after its connection with ${say.name(peer)} was ${segment.type === 'tcp-fin' ? 'closed' : 'reset'}`;
  return {
    sentence: `${[fact, ...exits.map((exit) => say.exit(exit))].join('. ')}.`,
    calls: [earlier.findLast(({ connection }) => connection === segment.connection) ?? connect],
    exits,
  };
};

/** A request hangs although none of its calls failed. */
export const findSilence: CauseFinder = ({ run, lead }, say) => {
  const [call] = lead.calls;
  if (
    call?.read == null ||
    call.answered !== null ||
    getEndEvent(call) < lead.endEvent ||
    run.isDown(call.to)
  )
    return null;
  const last = run.getChildren(call).findLast(isMessage);
  const name = say.name(call.to);
  if (last?.received == null)
    return {
      sentence: `${name} read the request at ${say.time(call.read)}, and no call of ${name} is known to belong to it.`,
      calls: [],
    };
  return {
    sentence: `${name} got the response to its last call, ${say.callAt(last)}, at ${say.time(last.received)}, and then did not respond.`,
    calls: [last],
  };
};

/** A fault acted inside a service, where no call shows its effect. */
export const findLocalFault: CauseFinder = (slice) => {
  const { run, lead, suspects, writes, earlier } = slice;
  const nodes = [
    ...suspects,
    ...writes.map(({ from }) => from).filter((node) => run.isService(node)),
  ];
  // Scheduled work that never ran has left no call that leads to its service.
  for (const node of nodes.length > 0 ? new Set(nodes) : run.activity.services.keys()) {
    const span = listLocalFaults(run, node).findLast(
      ({ startEvent }) => startEvent <= lead.endEvent,
    );
    if (span === undefined) continue;
    const open = earlier.filter(
      (call) =>
        call.from === node &&
        call.routine === null &&
        call.sent.event <= span.startEvent &&
        getEndEvent(call) > span.startEvent,
    );
    const next = writes.filter(({ from, sent }) => from === node && sent.event > span.startEvent);
    return {
      sentence: `At ${formatSeconds(span.startUs)}, a fault ${describeOutcome(span.fault.action, getReport(run, span))}.`,
      calls: [...open.slice(-2), ...next.slice(0, 2)],
      faults: [span],
    };
  }
  return null;
};

/** A service's responses changed for good, just after a push. */
export const findPushBeforeOnset: CauseFinder = (slice, say) => {
  for (const node of slice.suspects) {
    const { before, first } = findOnset(slice, node);
    if (before === undefined || first === undefined) continue;
    const [push, ...others] = slice.earlier.filter(
      (call) =>
        call.kind === 'push' &&
        call.to === node &&
        call.routine === null &&
        call.sent.event > before.sent.event &&
        call.sent.event < getEndEvent(first),
    );
    if (push !== undefined && others.every(({ sent }) => sent.atUs - push.sent.atUs < BURST_US))
      return {
        sentence: `${say.name(push.from)} pushed ${say.call(push)} to ${say.name(node)} at ${say.time(push.sent)}. From then on, ${say.name(node)} responded to ${say.call(first)} with ${say.text(first.response?.text ?? 'nothing')}.`,
        calls: [push, first, before],
      };
  }
  return null;
};
