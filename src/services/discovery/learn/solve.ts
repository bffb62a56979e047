import type { Endpoint } from '../endpoints.ts';
import { hasNoResult } from '../graphql/responses.ts';
import { NO_OUTCOME } from '../sessions/session.ts';
import { addObservedFields, applySchema, toAddress } from './add-fields.ts';
import { chooseValues } from './choose-values.ts';
import { Draft, toKey, type DraftContext } from './draft.ts';
import { listInventedIds } from './links.ts';
import { findMissingTable, listMessages } from './messages.ts';
import { endsWithParameter } from './names.ts';
import { makeUnique, REPAIRS } from './repairs.ts';
import type { Attempt } from './sender.ts';
import { getAt, isEmpty, withField, type Address, type Template } from './template.ts';

const MAX_ATTEMPTS = 20;
/** After a success, more fields make a better request, but are not worth many attempts. */
const MAX_ATTEMPTS_AFTER_SUCCESS = 6;
const MAX_OMISSIONS = 10;
const MAX_BANNED_FIELDS = 3;

type Send = (template: Template) => Promise<Attempt>;

/** Returns the fullest request that succeeded, or else the last that broke the service or failed. */
export async function solve(
  endpoint: Endpoint,
  context: DraftContext,
  send: Send,
): Promise<Attempt> {
  const banned: Address[] = [];
  let earlier: Attempt | undefined;
  for (;;) {
    const draft = new Draft(endpoint.template, context);
    for (const address of banned) draft.ban(address);
    const { success, failure } = await refine(endpoint, draft, send);
    const best = success ?? earlier ?? failure!;
    if (failure === undefined || needsNoRepair(failure) || banned.length >= MAX_BANNED_FIELDS)
      return best;
    const found = await findHarmfulField(draft, failure, success, send);
    if (found === null) return best;
    if (isSuccess(found.attempt)) earlier = found.attempt;
    else earlier = success ?? earlier;
    banned.push(found.address);
  }
}

/**
 * Sends a failed request again without each invented field. Returns the first field without which it
 * succeeds, or the service reads more of it.
 */
async function findHarmfulField(
  draft: Draft,
  failed: Attempt,
  success: Attempt | undefined,
  send: Send,
): Promise<{ readonly address: Address; readonly attempt: Attempt } | null> {
  const listReads = ({ outcome }: Attempt): string[] => outcome.reads.map(toAddress).map(toKey);
  const known = listReads(failed);
  const invented = draft.invented.filter(
    (address) =>
      getAt(failed.template, address) !== undefined &&
      getAt(success?.template, address) === undefined,
  );
  // The service probably stopped at the field that it read last.
  invented.sort((one, other) => known.indexOf(toKey(other)) - known.indexOf(toKey(one)));
  for (const address of invented.slice(0, MAX_OMISSIONS)) {
    if (draft.context.sender.isExhausted) break;
    const attempt = await send(withField(failed.template, address, undefined));
    if (isSuccess(attempt) || listReads(attempt).some((read) => !known.includes(read)))
      return { address, attempt };
  }
  return null;
}

/** Returns the last success, and the failure of a later request. */
async function refine(
  endpoint: Endpoint,
  draft: Draft,
  send: Send,
): Promise<Record<'success' | 'failure', Attempt | undefined>> {
  const { context } = draft;
  for (const use of endpoint.schemas) applySchema(draft, use);
  await chooseValues(draft);
  const getType = ({ template }: Attempt): unknown => template.header['content-type'];
  let success: Attempt | undefined;
  let failure: Attempt | undefined;
  for (let left = MAX_ATTEMPTS; left > 0; left -= 1) {
    const attempt = await send(draft.template);
    if (isSuccess(attempt)) {
      if (success === undefined) left = Math.min(left, MAX_ATTEMPTS_AFTER_SUCCESS);
      success = attempt;
      failure = undefined;
    }
    // The failure of a form would hide why the JSON failed.
    else if (failure === undefined || getType(attempt) === getType(failure))
      failure = failure !== undefined && isMoreTelling(failure, attempt) ? failure : attempt;
    if (context.sender.isExhausted || !(await improve(draft, attempt))) break;
  }
  return { success, failure };
}

/** Sends a request that has succeeded again. If a constant value is now taken, makes it unique. */
export async function repeat(
  { template }: Attempt,
  context: DraftContext,
  send: Send,
): Promise<Attempt> {
  const attempt = await send(template);
  const draft = new Draft(template, context);
  if (!isSuccess(attempt) && template.method === 'post') makeUnique(draft, attempt);
  return draft.template === template ? attempt : send(draft.template);
}

/** Changes the draft. Returns false if there is nothing left to try. */
async function improve(draft: Draft, attempt: Attempt): Promise<boolean> {
  for (const change of [addObservedFields, ...(needsNoRepair(attempt) ? [] : REPAIRS)]) {
    await change(draft, attempt);
    await chooseValues(draft);
    if (toKey(draft.template) !== toKey(attempt.template)) return true;
  }
  return false;
}

/** A server error says more than a refusal, unless only the missing body caused it. */
function isMoreTelling(earlier: Attempt, later: Attempt): boolean {
  if (!isServiceFailure(earlier) || isServiceFailure(later)) return false;
  return !isEmpty(earlier.template.body) || (later.outcome.status ?? 400) >= 400;
}

function needsNoRepair(attempt: Attempt): boolean {
  const { status, isEndless } = attempt.outcome;
  // No other value would help, and the next failure would hide the cause.
  const lacksTable = findMissingTable(listMessages(attempt.outcome)) !== undefined;
  return isSuccess(attempt) || status === 401 || status === 429 || isEndless || lacksTable;
}

export function isSuccess(attempt: Attempt): boolean {
  const { isAccepted, crash } = attempt.outcome;
  return isAccepted && crash === null && findEmptiness(attempt) === null;
}

/** Whether the service crashed, responded with 5xx or dropped the connection. */
export function isServiceFailure({ outcome }: Attempt): boolean {
  const { crash, status, isEndless } = outcome;
  return crash !== null || (status === null ? !isEndless && outcome !== NO_OUTCOME : status >= 500);
}

/** Whether a 5xx may only mean that the item does not exist. A crash is a bug in any case. */
export function failsOnInventedId({ template, outcome }: Attempt): boolean {
  return (
    outcome.crash === null && (outcome.status ?? 0) >= 500 && listInventedIds(template).length > 0
  );
}

/** Says why an accepted request did nothing, or returns null. */
export function findEmptiness({ template, outcome }: Attempt): 'update' | 'item' | null {
  const { method, route, body } = template;
  if (hasNoResult(template, outcome)) return 'item';
  const readsBody = outcome.reads.some(({ place }) => place === 'body');
  if ((method === 'put' || method === 'patch') && readsBody && isEmpty(body)) return 'update';
  const isNothing = outcome.status === 200 && (outcome.body === null || outcome.body === '');
  return method === 'get' && endsWithParameter(route) && isNothing ? 'item' : null;
}
