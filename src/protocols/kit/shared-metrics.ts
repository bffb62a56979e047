// Metrics that several protocols measure.
export const MESSAGES = {
  unit: 'count',
  description: 'messages that were sent for the work',
} as const;
export const FORCED_WRITES = {
  unit: 'count',
  description: 'writes that had to be on a disk before work went on',
} as const;
export const AUDITS = {
  unit: 'count',
  description: 'reads of all accounts at once that were answered',
} as const;
export const TORN_AUDITS = {
  unit: 'count',
  description: 'reads of all accounts that saw half of a change, and did not add up',
} as const;
