// Client operations and their file formats.

export { canonicalJson, isSameJson } from './canonical-json.ts';
export {
  findDefaultRole,
  formatFieldOption,
  MAPPING_OPTIONS,
  validateMappings,
  type FieldMapping,
  type HistoryMappings,
} from './fields/field-roles.ts';
export {
  isError,
  isStandardError,
  parseOutcome,
  parseSuccess,
  saysNotFound,
} from './fields/status.ts';
export { isTextCell, toCell } from './fields/unused-cells.ts';
export { inferTimesFromCompletions } from './formats/completions-only.ts';
export { orderByTimestamps, reorderColumns } from './formats/positions-by-time.ts';
export { returnsValue } from './interpret/divide-value.ts';
export { HISTORY_FORMATS, type HistoryFormat } from './formats/detect-format.ts';
export { expectHistory, readEvents, type HistoryEvent } from './formats/event-array.ts';
export type { DateOrder } from './formats/local-times.ts';
export { parseExactNumber } from './formats/exact-number.ts';
export { JsonParser } from './formats/json/json-parser.ts';
export {
  formatKey,
  formatOperationTable,
  describeCompletion,
  describeRequest,
  describeResult,
  formatOutcome,
  formatRequest,
  isQuery,
} from './formats/operation-text.ts';
export { parseHistory, readHistory } from './formats/read-history.ts';
export { parseTimestamp, toNanoseconds } from './formats/timestamp.ts';
export { listEventsInOrder, writeJsonl } from './formats/write-jsonl.ts';
export { HistoryBuilder } from './history-builder.ts';
export { HistoryError } from './history-error.ts';
export {
  DEFAULT_DIALECT,
  FAIL,
  History,
  INFO,
  NEVER,
  NO_KEY,
  OK,
  STATUS_NAMES,
  type Dialect,
  type HistoryColumns,
  type Operation,
  type Status,
} from './history.ts';
export { parseKeyedMap, parseKeyedValue } from './keyed-value.ts';
export { NameTable } from './name-table.ts';
export {
  addNumerics,
  compareNumerics,
  isBelow,
  isNumeric,
  negate,
  numericsMatch,
  sumNumerics,
  toNumeric,
  type Numeric,
} from './numeric.ts';
export {
  APPEND_STEP,
  decodeFunction,
  LIST_FLAG,
  READ_STEP,
  STEP_LENGTH,
  WRITE_STEP,
  type Step,
} from './packed-transactions.ts';
export { ABSENT, NULL_VALUE, ValueTable } from './value-table.ts';
export { getPrecedesFrom, isClientOrderInRealTime, precedesInClient } from './client-order.ts';
export type { HistoryGap, UndividedValue, UnusedField, WordOutcome } from './history.ts';
export { classifySteps, isReadStep, normalizeTransaction } from './interpret/transaction-values.ts';
export { assignLanes } from './lanes.ts';
export { fromCompletion } from './interpret/missing-values.ts';
export {
  changeOutcomes,
  countUnwrittenValues,
  findFailureOutcome,
  findWordOutcome,
  formatWord,
  groupUncheckedResults,
  readAsNull,
} from './interpret/word-outcomes.ts';
