// Finds the actions that a violation mentions, from the data behind its sentences.

import type { PropertyResult, RunResult } from '../../scenario/index.ts';
import { Kind } from '../../sim/index.ts';
import { listCitations, listFactValues, type Fact } from '../../util/index.ts';
import { findOperationRows } from '../trace/operation-rows.ts';
import { isEmpty, isNotable, type Action } from './actions.ts';
import { isAbout, type Focus } from './subject.ts';

/** A longer counterexample, such as that of a counter, is about a sum and not about one write. */
export const MAX_WITNESS = 8;
/** The length of the chain of direct causes that is always of interest. */
const NEAR_CAUSES = 4;
/** A shorter value, such as a term or an amount, occurs in many unrelated messages. */
const MIN_ID_LENGTH = 4;
/** A sentence tells at most two acts of a node, as in "voted for n1, then for n2". */
const ACTS_PER_NODE = 2;

/** Lists the ids, commands and paths in a violation's sentence. */
export function listQuoted(
  { scenario }: RunResult,
  { subject, sentence, anomaly }: PropertyResult,
): string[] {
  // A user's invariant has only its own text.
  if (subject === undefined && !scenario.subject.isBuiltIn)
    return [...sentence.matchAll(/(["'`])([^"'`]{2,})\1/g)].map(([, , value]) => value!);
  return listFactValues(anomaly ?? []).filter(
    (value) => value.length >= MIN_ID_LENGTH && /\d/.test(value),
  );
}

/** Returns the actions that must be steps, the most explicitly mentioned first. */
export function listCitedActions(
  actions: readonly Action[],
  property: PropertyResult,
  focus: Focus,
  result: RunResult,
): Action[] {
  const { anomaly, reasons = [] } = property;
  const timed = findTimed(actions, anomaly === undefined ? reasons : [anomaly, ...reasons]);
  if (focus.subject?.kind === 'operations') {
    const { indexes } = focus.subject;
    const results = findOperations(
      actions,
      indexes.length > MAX_WITNESS ? indexes.slice(-2) : indexes,
      result,
    );
    const responses = results.flatMap(({ cause, trigger }) =>
      cause === undefined || cause.trigger.node === trigger.node ? [] : [cause],
    );
    return [...responses.reverse(), ...timed, ...(responses.length === 0 ? results : [])];
  }
  const values = listFactValues(anomaly ?? []);
  const named = result.world.simulation.hosts.filter(({ name }) => values.includes(name));
  const about = actions.filter((action) => isAbout(action, focus));
  const chain = listNearCauses(focus.last);
  const ofNodes = named.flatMap(({ id }) => {
    const isOwn = (action: Action): boolean => action.trigger.node === id && isNotable(action);
    return [chain.find(isOwn) ?? [], about.filter(isOwn).slice(-ACTS_PER_NODE)].flat();
  });
  const ofValues = focus.quoted.flatMap((value) => {
    const carriers = about.filter((action) =>
      isAbout(action, { subject: undefined, quoted: [value] }),
    );
    return [carriers[0] ?? [], carriers.findLast(isNotable) ?? []].flat();
  });
  // A sentence about the branches of a transaction need not name their nodes.
  const isOfBranches = focus.subject?.kind === 'transaction' && named.length === 0;
  const received = isOfBranches ? about.filter(({ trigger }) => trigger.kind === Kind.DELIVER) : [];
  const ofBranches = new Map(received.map((action) => [action.trigger.node, action])).values();
  return [...timed, ...ofNodes, ...ofValues, ...ofBranches];
}

/** Returns the action, followed by its nearest direct causes. */
export function listNearCauses(last: Action | undefined): Action[] {
  const chain: Action[] = [];
  for (let link = last; link !== undefined && chain.length <= NEAR_CAUSES; link = link.cause)
    chain.push(link);
  return chain;
}

function findTimed(actions: readonly Action[], facts: readonly Fact[]): Action[] {
  return listCitations(facts).flatMap(({ node, atUs }) => {
    const found = actions.filter(
      ({ trigger, end }) =>
        trigger.kind !== Kind.DROP &&
        (node ?? trigger.node) === trigger.node &&
        trigger.timeUs <= atUs &&
        atUs <= end.timeUs,
    );
    return (
      found.findLast(isNotable) ?? found.findLast((action) => !isEmpty(action)) ?? found.slice(-1)
    );
  });
}

/** An operation is cited by its result, or by its invocation if it has none. */
function findOperations(
  actions: readonly Action[],
  indexes: readonly number[],
  { trace }: RunResult,
): Action[] {
  const all = findOperationRows(trace);
  return indexes
    .flatMap((index) => all[index] ?? [])
    .flatMap(({ node, invokeRow, completeRow }) => {
      const last = Math.max(invokeRow, completeRow);
      return (
        actions.findLast(
          ({ row, trigger }) => trigger.node === node && trigger.kind !== Kind.DROP && row <= last,
        ) ?? []
      );
    });
}
