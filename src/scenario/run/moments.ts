import { outcomeText, requestText } from '../../history/formats/operation-text.ts';
import type { OperationRequest, Outcome } from '../../protocols/kit/protocol.ts';
import type { Message } from '../../sim/engine/env.ts';

/** Something that a scenario is about, when it was first seen. */
export interface Moment {
  /** The number of the event in which it happened. */
  readonly event: number;
  readonly timeUs: number;
  readonly text: string;
}

const LONGEST_VALUE = 40;

/** `c1 write x 2: ok`. */
export function momentText(
  client: string,
  { f, key, value }: OperationRequest,
  { type, value: output, error }: Outcome,
): string {
  const operation = { f, key, input: value, output, status: type, error: error ?? null };
  return `${client} ${requestText(operation, LONGEST_VALUE)}: ${outcomeText(operation, LONGEST_VALUE)}`;
}

/** `TryReply ok false`: with as many of its short fields as there is room for. */
export function messageText({ type, ...fields }: Message): string {
  return Object.entries(fields)
    .filter(([, value]) => ['string', 'number', 'boolean'].includes(typeof value))
    .reduce((text, [name, value]) => {
      const longer = `${text} ${name} ${String(value)}`;
      return longer.length > LONGEST_VALUE ? text : longer;
    }, type);
}
