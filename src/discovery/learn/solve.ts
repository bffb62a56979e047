import type { Endpoint } from '../endpoints.ts';
import { hasNoResult } from '../graphql/responses.ts';
import { NO_OUTCOME } from '../sessions/session.ts';
import { addObservedFields, applySchema } from './add-fields.ts';
import { chooseValues } from './choose-values.ts';
import { Draft, toKey, type DraftContext } from './draft.ts';
import { findMissingTable, listMessages } from './messages.ts';
import { endsWithParameter } from './names.ts';
import { makeUnique, REPAIRS } from './repairs.ts';
import type { Attempt } from './sender.ts';
import { isEmpty, type Template } from './template.ts';

const MAX_ATTEMPTS = 20;
/** After a success, more fields make a better request, but are not worth many attempts. */
const MAX_ATTEMPTS_AFTER_SUCCESS = 6;

type Send = (template: Template) => Promise<Attempt>;

/** Returns the fullest request that succeeded, or else the last that broke the service or failed. */
export async function solve(
  endpoint: Endpoint,
  context: DraftContext,
  send: Send,
): Promise<Attempt> {
  const draft = new Draft(endpoint.template, context);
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
    }
    // The failure of a form would hide why the JSON failed.
    else if (failure === undefined || getType(attempt) === getType(failure))
      failure =
        failure !== undefined && isServiceFailure(failure) && !isServiceFailure(attempt)
          ? failure
          : attempt;
    if (context.sender.isExhausted || !(await improve(draft, attempt))) break;
  }
  return success ?? failure!;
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
  const { status, isEndless } = attempt.outcome;
  // No other value would help, and the next failure would hide the cause.
  const lacksTable = findMissingTable(listMessages(attempt.outcome)) !== undefined;
  const needsNoRepair =
    isSuccess(attempt) || status === 401 || status === 429 || isEndless || lacksTable;
  for (const change of [addObservedFields, ...(needsNoRepair ? [] : REPAIRS)]) {
    await change(draft, attempt);
    await chooseValues(draft);
    if (toKey(draft.template) !== toKey(attempt.template)) return true;
  }
  return false;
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

/** Says why an accepted request did nothing, or returns null. */
export function findEmptiness({ template, outcome }: Attempt): 'update' | 'item' | null {
  const { method, route, body } = template;
  if (hasNoResult(template, outcome)) return 'item';
  const readsBody = outcome.reads.some(({ place }) => place === 'body');
  if ((method === 'put' || method === 'patch') && readsBody && isEmpty(body)) return 'update';
  const isNothing = outcome.status === 200 && (outcome.body === null || outcome.body === '');
  return method === 'get' && endsWithParameter(route) && isNothing ? 'item' : null;
}
