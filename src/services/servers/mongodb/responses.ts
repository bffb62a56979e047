import { getCommandName } from './command.ts';
import type { MongoFailure } from './errors.ts';
import { isDocument, isList, toDocument, type Document, type Value } from './values.ts';

/** The errors that come from a change of a member's state. */
const STATE_ERRORS: ReadonlySet<Value | undefined> = new Set([
  91, 189, 10_107, 11_600, 11_602, 13_435, 13_436,
]);

export const extend = (document: Document, fields: Readonly<Record<string, Value>>): Document =>
  new Map([...document, ...Object.entries(fields)]);

export const isTransactionEnd = (body: Document): boolean =>
  body.has('commitTransaction') || body.has('abortTransaction');

export function toErrorResponse({
  code,
  codeName,
  message,
  labels,
  duplicate,
}: MongoFailure): Document {
  return toDocument({
    ok: 0,
    errmsg: message,
    code,
    codeName,
    ...duplicate,
    ...(labels.length === 0 ? {} : { errorLabels: labels }),
  });
}

export function hasStateError(response: Document): boolean {
  const concernError = response.get('writeConcernError');
  return (
    STATE_ERRORS.has(response.get('code')) ||
    (isDocument(concernError) && STATE_ERRORS.has(concernError.get('code')))
  );
}

/** Sets the labels by which drivers decide whether to retry a write, a transaction or a stream. */
export function withErrorLabels(body: Document, response: Document): Document {
  if (hasStateError(response)) {
    const label = chooseStateLabel(body);
    return label === null ? response : extend(response, { errorLabels: [label] });
  }
  // Until a majority confirms NoSuchTransaction, another primary may have committed it.
  if (!response.has('writeConcernError')) return response;
  return new Map([...response].filter(([name]) => name !== 'errorLabels'));
}

function chooseStateLabel(body: Document): string | null {
  if (body.get('autocommit') === false && !isTransactionEnd(body))
    return 'TransientTransactionError';
  if (body.has('txnNumber')) return 'RetryableWriteError';
  const pipeline = getCommandName(body) === 'aggregate' ? body.get('pipeline') : null;
  const [stage] = isList(pipeline) ? pipeline : [];
  return isDocument(stage) && stage.has('$changeStream') ? 'ResumableChangeStreamError' : null;
}
