import { formatOutcome, formatRequest } from '../../history/formats/operation-text.ts';
import type { OperationRequest, Outcome } from '../../protocols/kit/protocol.ts';
import type { Message } from '../../sim/engine/env.ts';

/** The first occurrence of an event or outcome that the scenario requires. */
export interface KeyEvent {
  /** The event number. */
  readonly event: number;
  readonly timeUs: number;
  readonly text: string;
}

const MAX_VALUE_LENGTH = 40;

/** Formats a completed operation: `c1 write x 2: ok`. */
export function formatCompletion(
  client: string,
  { f, key, value }: OperationRequest,
  { type, value: output, error }: Outcome,
): string {
  const operation = { f, key, input: value, output, status: type, error: error ?? null };
  return `${client} ${formatRequest(operation, MAX_VALUE_LENGTH)}: ${formatOutcome(operation, MAX_VALUE_LENGTH)}`;
}

/** Formats a message with as many scalar fields as fit: `TryReply ok false`. */
export function formatMessage({ type, ...fields }: Message): string {
  return Object.entries(fields)
    .filter(([, value]) => ['string', 'number', 'boolean'].includes(typeof value))
    .reduce((text, [name, value]) => {
      const longer = `${text} ${name} ${String(value)}`;
      return longer.length > MAX_VALUE_LENGTH ? text : longer;
    }, type);
}
