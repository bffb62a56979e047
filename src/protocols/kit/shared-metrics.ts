// Metrics that several protocols measure.
export const MESSAGES = {
  unit: 'count',
  description: 'messages sent to perform the operations',
} as const;
export const FORCED_WRITES = {
  unit: 'count',
  description: 'writes that had to be fsynced before an operation could continue',
} as const;
export const AUDITS = {
  unit: 'count',
  description: 'completed reads of all accounts',
} as const;
export const TORN_AUDITS = {
  unit: 'count',
  description: 'reads of all accounts that saw a partial transaction and had the wrong total',
} as const;
