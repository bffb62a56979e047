// Consistency and isolation models, and the explanations of their verdicts.

export { CheckError } from './check-error.ts';
export type { CheckOptions } from './check-options.ts';
export { hasDataType, isWorkloadOnly } from './check-model.ts';
export { check } from './check.ts';
export { toMemory } from './consistency/causal/memory-of-history.ts';
export { measureReads, type MeasuredRead } from './consistency/convergence/stale-reads.ts';
export {
  checkAll,
  type CheckAllOptions,
  type LatticeReport,
} from './consistency/lattice/check-all.ts';
export {
  CONSISTENCIES,
  dependsOnSessions,
  findConsistency,
  isConsistency,
  ISOLATION_LEVELS,
  LEVEL_TABLE,
  isConsistencyLevel,
  type Consistency,
  type ConsistencyName,
} from './consistency/lattice/consistency.ts';
export { impliedBy } from './consistency/lattice/implications.ts';
export type { ModelVerdict } from './consistency/lattice/model-verdict.ts';
export { IncrementalChecker } from './linearizability/stream/incremental-checker.ts';
export { formatClient } from './explain/operation-text.ts';
export { findModelEntry, mayBeQueue, MODEL_TABLE, type ModelName } from './model-table.ts';
export { findModel, MODELS, selectVariant } from './models/catalogue.ts';
export { appendStore } from './models/kv-store.ts';
export type { Call, Model } from './models/model.ts';
export { isRegisterModel } from './models/register.ts';
export { findShapeProblem, SPECIFICATION_SHAPE, trustModel } from './models/specification.ts';
export { chooseModel } from './recognition/choose-model.ts';
export { READS } from './recognition/independent-keys.ts';
export { readValues } from './recognition/read-values.ts';
export { analyseTransactions } from './transactions/analysis.ts';
export type { Anomaly as IsolationAnomaly } from './transactions/anomaly.ts';
export { addTitle, describeCycleAnomaly } from './transactions/describe-anomaly.ts';
export { IsolationChecker } from './transactions/isolation.ts';
export {
  because,
  fact,
  factText,
  formatReason,
  phrase,
  renderViolation,
  splitAnomaly,
  toFact,
  type Anomaly,
  type Fact,
  type FactOrText,
} from './verdict/fact.ts';
export type { Untested, VacuousCause } from './verdict/untested.ts';
export type { Verdict } from './verdict/verdict.ts';
export { withWorkMeter } from './work-meter.ts';
export { DEFAULT_MEMORY_BUDGET, scaleBudgets, type MemoryBudget } from './work-budgets.ts';
export {
  checkBalances,
  hasSubsetSum,
  type BalanceChange,
  type BalanceRead,
} from './workloads/balances.ts';
export { findWorkload, WORKLOADS } from './workloads/catalogue.ts';
export { toAppendBase } from './models/kv-store.ts';
export { wasChecked } from './checked-histories.ts';
export { refutesSequentialQuickly } from './consistency/sequential/quick-refutation.ts';
