// Causes in which a call failed, or a service lost its connection or its subscription.

import { type Call, type NodeId } from '../../../sim/index.ts';
import { excerpt } from '../../../report/text/excerpt.ts';
import { formatSeconds } from '../../../report/text/format.ts';
import { listFaultsOfCall, listFaultsOfConnection, listSlowingFaults } from '../call-faults.ts';
import { getEndEvent, getRoot, hasFailed, isMessage, isUnanswered } from '../run-record.ts';
import { findOnset, listOutage, listSubscriptions } from '../service-history.ts';
import type { Slice } from '../slice.ts';
import { listLastCalls } from '../workers.ts';
import type { Cause, CauseFinder } from './cause.ts';
import type { Phrases } from './phrases.ts';
import { findMissingWrite } from './writes.ts';
import { describeWorker } from '../../fault-tolerance/describe-worker.ts';
import { getRequestText, describeRequest } from '../../../report/text/request-text.ts';

const MAX_FATE_LENGTH = 280;
const MIN_SLOW_CALL_US = 1_000_000;

/** An error of a socket ended the process. */
export const findSocketError: CauseFinder = ({ run, lead }, say) => {
  const connect = lead.connection === undefined ? undefined : run.getConnect(lead.connection);
  if (connect === undefined) return null;
  const { from, to, site, connection, sent } = connect;
  if (from !== lead.nodes[0])
    return {
      sentence: `The error came from a connection that ${say.name(from)} opened.`,
      calls: [],
    };
  const opened = site === null ? '' : `, which ${say.name(from)} opened at ${site}`;
  const lost = lead.calls.find(
    (call) => call !== connect && call.connection === connection && isUnanswered(call),
  );
  const during = lost === undefined ? '' : `, during ${say.call(lost)}${say.blame(lost)}`;
  const exits = run.listExits(to, sent.event, lead.endEvent).slice(-1);
  const fact = `The error came from the connection to ${say.name(to)}:${run.getServerPort(connection)!}${opened}${during}`;
  return {
    sentence: `${[fact, ...exits.map((exit) => say.exit(exit))].join('. ')}.`,
    calls: [],
    exits,
  };
};

/** A server ended a subscription on which the violation depends, and the service did not renew it. */
export const findCancelledSubscription: CauseFinder = ({ run, suspects, calls }, say) => {
  const channels = calls.flatMap(({ data }) => data.map(({ table }) => table));
  for (const node of run.activity.services.keys()) {
    const latest = new Map(listSubscriptions(run, node).map((call) => [call.text, call]));
    for (const subscription of latest.values()) {
      const end = subscription.intake?.cancelledBy;
      const isNeeded =
        suspects.includes(node) || subscription.data.some(({ table }) => channels.includes(table));
      if (end !== undefined && isNeeded)
        return {
          sentence: `${say.name(subscription.to)} ended the subscription of ${say.name(node)} with ${say.text((end.response ?? end).text)} at ${say.time(end.sent)}, and ${say.name(node)} did not subscribe again.`,
          calls: [end, subscription],
        };
    }
  }
  return null;
};

/** A worker lost a connection, and took no work afterwards. */
export const findStoppedWorker: CauseFinder = (slice, say) => {
  const { run, lead, workers } = slice;
  for (const { node } of workers.filter(({ hasStopped }) => hasStopped)) {
    const calls = listLastCalls(run, node, lead.endEvent);
    const [lost, ...others] = calls.filter((call) => isMessage(call) && hasFailed(call));
    const [asked] = calls;
    if (asked === undefined) continue;
    const [fault] = listFaultsOfConnection(run, asked);
    const isStream = listSubscriptions(run, node).includes(asked) && asked.ended === null;
    if (isStream && fault !== undefined)
      return {
        sentence: `${say.name(node)} lost the connection on which it had sent ${say.callAt(asked)}${say.fault(fault)}. ${describeReconnection(slice, say, asked)}`,
        calls,
        faults: [fault],
      };
    if (lost === undefined) continue;
    const next = others.findLast((call) => isLostLater(call, lost));
    const rest =
      lost.ended === null || run.isDown(node) ? '' : describeReconnection(slice, say, lost, next);
    return { sentence: `${say.failure(lost)}${describeNextLoss(say, next)} ${rest}`, calls };
  }
  return null;
};

/** Describes the final state of each worker and dead service that `cause` does not account for. */
export function describeFates(
  { run, lead, workers, clues }: Slice,
  say: Phrases,
  cause: Cause | null,
): string[] {
  const nodes = new Set([
    ...(lead.deadNode === undefined ? [] : [lead.deadNode]),
    ...workers.map(({ node }) => node),
  ]);
  return [...nodes].flatMap((node) => {
    if (run.isDown(node))
      return `${say.exit(run.processRows.findLast((row) => row.node === node)!)} and was not restarted.`;
    if (lead.isAboutWorkers === true || cause?.calls.some(({ from }) => from === node) === true)
      return [];
    if (workers.some((one) => one.node === node && !one.hasStopped))
      return `${say.name(node)} kept asking for work, but never received ${say.text(clues[0]!.value)}.`;
    return excerpt(describeWorker(run.simulation, node).sentence, MAX_FATE_LENGTH, []);
  });
}

/** A call failed for a request that the violation singles out, or left another one half done. */
export const findFailedCall: CauseFinder = (slice, say) => {
  const { run, lead, focus, earlier } = slice;
  const isCutByCrash = (call: Call): boolean =>
    call.isAbandoned && call.endedAt?.event === lead.endEvent;
  const failed = slice.calls.filter(
    (call) => run.isService(call.from) && run.isRealFailure(call) && !isCutByCrash(call),
  );
  const call =
    failed.find((one) => lead.calls.includes(one)) ??
    failed.find((one) => focus.includes(one)) ??
    failed.find(({ parent }) => parent !== null && findMissingWrite(slice, parent) !== undefined);
  if (call === undefined) return null;
  // An invariant's own request only repeats an error that began earlier.
  const first = earlier.find(
    ({ from, pattern, response }) =>
      from === call.from && pattern === call.pattern && response?.text === call.response?.text,
  );
  if (first?.received != null && run.invariantCalls.includes(call))
    return {
      sentence: `${say.failure(first)} It got the same error at ${say.time(call.sent)}.`,
      calls: [first, call],
    };
  const flow = run.getFlow(call);
  const retries = earlier.filter(
    (other) =>
      other !== call &&
      isMessage(other) &&
      other.from === call.from &&
      other.sent.event >= getEndEvent(call) &&
      (flow.includes(other)
        ? other.pattern === call.pattern
        : other.parent === null && getRequestText(other) === getRequestText(call)),
  );
  const retry =
    retries.find((one) => !hasFailed(one) && one.transaction?.isRolledBack !== true) ?? retries[0];
  const isStuck = call.ended !== null && !run.isDown(call.from) && isUnanswered(getRoot(call));
  const following = earlier.find(
    (other) =>
      isMessage(other) &&
      other.from === call.from &&
      other.to === call.to &&
      other.sent.event > getEndEvent(call),
  );
  const next = isStuck && following && isLostLater(following, call) ? following : undefined;
  const rest =
    retry !== undefined
      ? `It sent it again at ${say.time(retry.sent)}.`
      : isStuck
        ? describeReconnection(slice, say, call, next)
        : call.parent?.response?.isError === false
          ? `Its response to ${say.call(call.parent)} was ${say.text(call.parent.response.text)}.`
          : '';
  const calls = [call, retry, next, call.transaction?.end].filter((one) => one != null);
  return {
    sentence: `${say.failure(call)}${describeNextLoss(say, next)} ${rest}`,
    calls: [...calls, ...listOutage(slice, call)],
  };
};

/** Returns the last call of a service that failed before the service began to misbehave. */
function findLastFailure(slice: Slice, node: NodeId): Call | undefined {
  const { run, earlier } = slice;
  const { event } = findOnset(slice, node);
  const failed = earlier.filter(
    (call) =>
      call.from === node &&
      call.sent.event <= event &&
      run.isRealFailure(call) &&
      !run.isEndedByExit(call) &&
      // A blocking call that is still waiting has not failed.
      (getEndEvent(call) < Infinity || call.intake === null),
  );
  const last = failed.findLast(({ kind }) => kind !== 'connect') ?? failed.at(-1);
  if (last?.kind === 'connect') return failed.find(({ to }) => to === last.to);
  return last?.ended == null
    ? last
    : failed.find(({ connection, ended }) => connection === last.connection && ended !== null);
}

/** A call failed, and the service never got anything from that server again. */
export const findUnrecoveredOutage: CauseFinder = (slice, say) => {
  for (const node of slice.suspects) {
    const lost = findLastFailure(slice, node);
    if (lost === undefined || slice.run.isDown(node) || (isMessage(lost) && !isUnanswered(lost)))
      continue;
    const hasRecovered = [...slice.earlier, ...slice.run.invariantCalls].some(
      (call) =>
        call.from === node &&
        call.protocol !== 'tcp' &&
        call.routine === null &&
        call.sent.event > lost.sent.event &&
        slice.run.isSameServer(call, lost) &&
        !hasFailed(call),
    );
    if (hasRecovered) continue;
    // The client may have survived the first loss, and not the next one.
    const next = slice.earlier.find((call) => isLostLater(call, lost));
    return {
      sentence: `${say.failure(lost)}${describeNextLoss(say, next)} No later request of ${say.name(node)} to that server succeeded.`,
      calls: [...listOutage(slice, lost), ...(next === undefined ? [] : [next])],
    };
  }
  return null;
};

function isLostLater(call: Call, lost: Call): boolean {
  return (
    isMessage(call) &&
    call.ended !== null &&
    call.connection > lost.connection &&
    call.sent.event > getEndEvent(lost) &&
    call.from === lost.from &&
    call.to === lost.to
  );
}

function describeNextLoss(say: Phrases, next: Call | undefined): string {
  return next === undefined
    ? ''
    : ` It lost a new connection too, during ${say.call(next)}${say.blame(next)}.`;
}

/** A suspect had a failed call, but nothing shows that the violation follows from it. */
export const findEarlierFailure: CauseFinder = (slice, say) => {
  const [lost] = slice.suspects.flatMap((node) => findLastFailure(slice, node) ?? []);
  return lost === undefined
    ? null
    : { sentence: `Earlier, ${say.failure(lost)}`, calls: listOutage(slice, lost) };
};

/** A fault held up a call of a request that the violation singles out. */
export const findSlowCall: CauseFinder = ({ run, focus }, say) => {
  for (const call of focus.filter(({ from }) => run.isService(from))) {
    const waitedUs = (call.received ?? call.sent).atUs - call.sent.atUs;
    if (waitedUs < MIN_SLOW_CALL_US || call.intake !== null) continue;
    const [fault] = [...listFaultsOfCall(run, call), ...listSlowingFaults(run, call)];
    if (fault !== undefined)
      return {
        sentence: `${say.name(call.from)} waited ${formatSeconds(waitedUs)} for the response of ${say.name(call.to)} to ${say.callAt(call)}${say.fault(fault)}.`,
        calls: [call],
      };
  }
  return null;
};

function describeReconnection({ run }: Slice, say: Phrases, lost: Call, lastLost = lost): string {
  const later = run.calls.filter(
    (call) =>
      call.from === lost.from &&
      call.to === lost.to &&
      call.sent.event >= (lost.endedAt?.event ?? lost.sent.event + 1),
  );
  const first = later.find(
    (call) => call.kind === 'connect' && !hasFailed(call) && call.connection > lastLost.connection,
  );
  if (first === undefined)
    return later.some((call) => isMessage(call) && !hasFailed(call)) ? '' : 'It never reconnected.';
  const isResent = later.some((call) => getRequestText(call) === getRequestText(lost));
  const name = say.text(describeRequest(lost).split(' ')[0]!);
  return `It reconnected at ${say.time(first.received!)}${isResent || !isMessage(lost) ? '' : `, but never sent that ${name} again`}.`;
}
