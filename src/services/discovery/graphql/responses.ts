// A GraphQL response has status 200 whether or not the operation succeeded.

import { getAt, listChildren, type Template } from '../learn/template.ts';
import type { Outcome } from '../sessions/session.ts';

/** Makes a response with `errors` a failure, even if it has data too. */
export function interpretResponse(outcome: Outcome): Outcome {
  const messages = listErrors(outcome.body);
  if (outcome.status === null) return outcome;
  return {
    ...outcome,
    isAccepted: outcome.isAccepted && messages.length === 0,
    errors: [...messages, ...outcome.errors],
    // The server reads the envelope of the request, and the resolvers get copies of the variables.
    reads: outcome.reads.filter(({ place }) => place === 'header'),
    schemas: [],
  };
}

/** Lists the messages in a response, or in a batch of responses. */
export function listErrors(body: unknown): string[] {
  return [body]
    .flat()
    .flatMap((response) => listChildren(getAt(response, ['errors'])))
    .map(([, error]) => getAt(error, ['message']))
    .map((message) => (typeof message === 'string' ? message : 'error'));
}

/** Whether the operation selects the fields of an item, and got null instead. */
export function hasNoResult({ rpc }: Template, { body, isAccepted }: Outcome): boolean {
  const selectsFields = /\{[^}]*\{/.test(String(rpc?.envelope?.['query']));
  const results = listChildren(getAt(body, ['data']));
  return (
    isAccepted && selectsFields && results.length > 0 && results.every(([, one]) => one === null)
  );
}
