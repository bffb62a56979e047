import { outcomeText, requestText } from '../../history/formats/operation-text.ts';
import type { OperationRequest, Outcome } from '../../protocols/kit/protocol.ts';
import type { Message } from '../../sim/engine/env.ts';

/** The first occurrence of an event or outcome that the scenario requires. */
export interface Moment {
  /** The event number. */
  readonly event: number;
  readonly timeUs: number;
  readonly text: string;
}

const LONGEST_VALUE = 40;

/** Formats a completed operation: `c1 write x 2: ok`. */
export function momentText(
  client: string,
  { f, key, value }: OperationRequest,
  { type, value: output, error }: Outcome,
): string {
  const operation = { f, key, input: value, output, status: type, error: error ?? null };
  return `${client} ${requestText(operation, LONGEST_VALUE)}: ${outcomeText(operation, LONGEST_VALUE)}`;
}

/** Formats a message with as many scalar fields as fit: `TryReply ok false`. */
export function messageText({ type, ...fields }: Message): string {
  return Object.entries(fields)
    .filter(([, value]) => ['string', 'number', 'boolean'].includes(typeof value))
    .reduce((text, [name, value]) => {
      const longer = `${text} ${name} ${String(value)}`;
      return longer.length > LONGEST_VALUE ? text : longer;
    }, type);
}
