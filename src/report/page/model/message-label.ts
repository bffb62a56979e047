import type { RunModel } from './run-model.ts';

/** The fields that say which way a message decides. */
const DECISIONS = ['vote', 'outcome', 'verdict', 'standing', 'status'];

/** Names a message by its type, its step and its decision, such as `Vote yes` or `Action 2`. */
export function labelMessage(model: RunModel, row: number): string {
  const fields = Object(model.payload(row)) as Readonly<Record<string, unknown>>;
  const { type, step, ok, granted, success } = fields;
  const decision = DECISIONS.map((name) => fields[name]).find(
    (one) => typeof one === 'string' && one !== 'ok',
  );
  const refusal = [ok, granted, success].includes(false) ? 'refused' : undefined;
  return [type, typeof step === 'number' ? step + 1 : undefined, decision ?? refusal]
    .filter((word) => word !== undefined)
    .join(' ');
}
