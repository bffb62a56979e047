// The suite's choices for an operation. A script can state them, so that removing one operation
// does not change the draws of the others.

import type { OperationRequest } from '../../protocols/index.ts';
import { IncarnationEnv, type ContextKey, type NodeEnv, Simulation } from '../../sim/index.ts';
import { getOrCreate } from '../../util/index.ts';
import type { SuiteChoices } from '../../scenario/model/scenario.ts';

export interface ChoiceRecord {
  readonly stated: SuiteChoices | undefined;
  /** The choices that took effect, whether stated or drawn. */
  readonly made: { -readonly [Key in keyof SuiteChoices]: SuiteChoices[Key] };
}

/** The keys are operations, and for the participants also the ids of transfers. */
type ChoiceRecords = Map<OperationRequest | string, ChoiceRecord>;

const RECORDS: ContextKey<ChoiceRecords> = Symbol('suite choices');

export function getChoiceRecords(env: NodeEnv): ChoiceRecords {
  return IncarnationEnv.hostOf(env).simulation.context.getOrCreate(RECORDS, () => new Map());
}

export function recordChoices(
  env: NodeEnv,
  operation: OperationRequest & { readonly choices?: SuiteChoices },
): ChoiceRecord {
  const create = (): ChoiceRecord => ({ stated: operation.choices, made: {} });
  return getOrCreate(getChoiceRecords(env), operation, create);
}

/** Returns the choices for an operation, if an adapter ran it. */
export function findChoices(
  { context }: Simulation,
  request: OperationRequest,
): SuiteChoices | undefined {
  return context.get(RECORDS)?.get(request)?.made;
}
