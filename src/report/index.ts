// Terminal text, exports and the HTML report.

export { serializeCampaign } from './campaign/campaign-json.ts';
export { describeReplacedWorkers } from './campaign/campaign-notes.ts';
export { formatProgressDisplay, formatProgressLine } from './campaign/campaign-progress.ts';
export {
  listBucketSections,
  nameBucket,
  formatFoundFailure,
  selectGeneration,
} from './campaign/bucket-text.ts';
export { formatCampaign, formatCampaignSummary } from './campaign/campaign-text.ts';
export {
  createViolationNotes,
  formatExploration,
  getExplorationOutcome,
  serializeExploration,
} from './campaign/exploration-text.ts';
export {
  formatKillTable,
  getMutationOutcome,
  serializeMutationResults,
} from './campaign/kill-table.ts';
export { formatLcov } from './campaign/lcov.ts';
export { formatLikelihood } from './campaign/likelihood-text.ts';
export {
  createShrinkNotes,
  describeNecessity,
  describeSettings,
  listFindings,
  listShrinkSections,
  serializeShrinkResult,
} from './campaign/shrink-text.ts';
export { formatComparison, MAX_COMPARED_RUNS } from './diff/comparison-table.ts';
export { summarizeDiff } from './diff/diff-summary.ts';
export { formatDiff } from './diff/diff-text.ts';
export { diffMetrics } from './diff/metric-diff.ts';
export { diffRuns, type RowPair, type RunDiff } from './diff/run-diff.ts';
export type { Exporter, ExportOptions, RowExporter } from './export/exporter.ts';
export { EXPORT_FORMATS } from './export/formats.ts';
export {
  formatGithubAnnotations,
  formatGithubScenarioNotices,
  formatGithubScenarioSummary,
  formatGithubSummary,
} from './export/github.ts';
export {
  formatSharedScenario,
  shareDocument,
  shareScenario,
  type SharedFailure,
  type SharedScenario,
} from './export/shared-scenario.ts';
export { formatJunitXml } from './export/junit.ts';
export { serializeRun } from './export/run-json.ts';
export { collectSourceCoverage } from './html/branch-data.ts';
export { collectBucket, collectCampaignText } from './html/campaign-data.ts';
export { addCause } from './html/cause-data.ts';
export { collectHistory, createEmptyRun, type HistoryQuery } from './html/collect-history.ts';
export { collectRun } from './html/collect-run.ts';
export { collectExperiment } from './html/experiment-data.ts';
export { PageMissingError, renderPlayground, renderReport } from './html/render-report.ts';
export {
  REPORT_FORMAT,
  type CampaignData,
  type LiveData,
  type Mismatch,
  type ReportData,
  type RunData,
  type ScheduleData,
} from './html/report-data.ts';
export { createPlaygroundDocument, MAX_PLAYGROUND_EVENTS } from './html/playground-document.ts';
export { RunProbe } from './html/run-probe.ts';
export { SourceLocationRecorder, type RowLocations } from './html/source-locations.ts';
export { MAX_PAST_EVENTS } from './explain-protocols/causal-past.ts';
export { packageVersion } from './package-version.ts';
export {
  formatCommand,
  formatReplayCommand,
  PACKAGE_RUNNER,
  type CommandOptions,
  type RunSelector,
} from './replay-command.ts';
export {
  formatSharedScenarioArgument,
  projectPath,
  findOrigin,
  formatScenarioArgument,
  recordOrigin,
  reproduceCommand,
  selectScenario,
  sharedPath,
  type PathFormatter,
} from './reproduce.ts';
export {
  getRunFolder,
  hashJson,
  RUNS_FOLDER,
  toSavedRun,
  writeRunFiles,
  type SavedRun,
  type RunRecord,
} from './run-files.ts';
export { POINTERS, toSafeFileName } from './safe-file-name.ts';
export {
  formatEvent,
  formatListing,
  STATE_KIND,
  type ShowFilter,
  type ShowOptions,
} from './show/show-lines.ts';
export { formatCausalChain, formatViolationHeading } from './show/why-lines.ts';
export { findStory, replayStory, toFailedRun } from './replay-story.ts';
export { describeFault } from './text/describe-fault.ts';
export { describeRow } from './text/describe-row.ts';
export {
  formatCount,
  formatDuration,
  formatNumber,
  getTextWidth,
  PLAIN,
  SHORT_HASH_DIGITS,
  visible,
  wrap,
  wrapAfterLabel,
  wrapMessage,
  type Style,
} from './text/format.ts';
export {
  formatHistoryVerdict,
  getHistoryOutcome,
  serializeHistoryVerdict,
  type HistoryVerdict,
} from './text/history-verdict.ts';
export { drawLockTimeline } from './text/lock-picture.ts';
export { formatMetricUnit, formatProtocol, formatProtocolList } from './text/protocol-text.ts';
export { formatRun, listRunSections } from './text/run-text.ts';
export { createCommands, createSection, formatScreen, type Section } from './text/screen.ts';
export { formatSwarmConfiguration } from './text/swarm-configuration.ts';
export { formatTimeline } from './text/timeline.ts';
export { formatFailureName, formatVerdict } from './text/verdict-text.ts';
export { traceCausalChain } from './trace/causal-chain.ts';
export { Causes } from './trace/causes.ts';
export { collectSpans } from './trace/fault-spans.ts';
export { findOperationRows } from './trace/operation-rows.ts';
export { findPositionRow } from './trace/position.ts';
export { recordRun, type RecordedRun } from './trace/recorded-run.ts';
export { StreamingRun } from './trace/streaming-run.ts';
export { findMainViolation, findViolationRow } from './trace/violation-row.ts';
export type { PlaygroundData, PlaygroundScenario } from './html/playground-data.ts';
export { describeUnchecked } from './campaign/campaign-notes.ts';
export type { Explanation } from './explanation.ts';
export { findSubstituteFolder, isWritable, outputPath } from './output-folder.ts';
export { isOurs } from './text/node-fields.ts';
export { formatSweep, type SweepCell } from './sweep/sweep-text.ts';
export { tallyCell } from './sweep/tally-cell.ts';
