import { bankValueFor } from './bank.ts';
import { bankMisfit } from '../../kit/operation-values.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';

/** What clients of a bank do; no sequential model judges it, but the invariants of its protocol. */
export const bankWorkload: Pick<
  ProtocolDefinition,
  'model' | 'operations' | 'unfitValue' | 'valueFor'
> = {
  model: null,
  operations: ['transfer', 'order', 'audit', 'read'],
  unfitValue: (f, key, value) => bankMisfit(f, key, value),
  valueFor: bankValueFor,
};
