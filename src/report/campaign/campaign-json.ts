import {
  evaluateCampaign,
  isErrorHandler,
  listBranches,
  listBuckets,
  listExemptions,
  listExperimentCoverage,
  listPlanCoverage,
  listRoutes,
  listSmallRunCoverage,
  listUnseenFailures,
  summarizeFingerprints,
  type Bucket,
  type CampaignComparison,
  type CampaignResult,
  type RecordedSubject,
  type Subject,
} from '../../search/index.ts';
import { getProtocolFile, toRunSubject, serializeRoute } from '../../scenario/index.ts';
import { FUZZ_FORMAT } from '../../upgrade/index.ts';
import { summarizeMetrics } from './metric-summary.ts';
import { summarizeOutages } from './outage-summary.ts';
import { ANY_NAME } from '../../protocols/index.ts';
import { shortenPath } from './branch-text.ts';
import { formatBucketCommand, formatRunCommand } from './bucket-text.ts';
import { findOrigin, isInFile, projectPath, formatScenarioArgument } from '../reproduce.ts';

/**
 * Records what `merge` needs to know about a scenario on a machine that has neither its file nor
 * its protocol's code.
 */
function recordSubject({ document, file: copy, protocols, recorded }: Subject): RecordedSubject {
  if (recorded !== undefined) return recorded;
  const { file, overrides } = findOrigin(copy);
  const word = formatScenarioArgument(document.name, file, projectPath);
  const set = overrides.length === 0 ? {} : { set: overrides };
  const protocol = protocols[document.protocol];
  const code = getProtocolFile(document.protocol);
  if (protocol === undefined || code === null) return { word, ...set };
  return {
    word,
    ...set,
    protocol: {
      ...(isInFile(code, file ?? copy) ? {} : { file: projectPath(code) }),
      ...(protocol.marks === ANY_NAME ? {} : { marks: protocol.marks }),
      asksItself: toRunSubject(protocol).selfDriven,
    },
  };
}

/**
 * Converts a campaign to the JSON format in docs/reference/output.md. Seeds and hashes are strings.
 */
export function serializeCampaign(
  result: CampaignResult,
  requireCoverage: boolean,
  comparison: CampaignComparison | null = null,
): Record<string, unknown> {
  const { tally, header, plan } = result;
  const {
    verdict,
    reasons,
    missed,
    counts: outcomes,
    scenarios,
    omissions,
  } = evaluateCampaign(result, requireCoverage);
  return {
    format: FUZZ_FORMAT,
    splitbrain: header.splitbrain,
    scenarios: header.scenarios,
    seedRange: header.seeds,
    shard: header.shard,
    ...(result.shardedSeeds !== undefined && { shardedSeeds: result.shardedSeeds }),
    ...(result.parts !== undefined && { parts: result.parts }),
    digest: header.digest,
    subjects: result.subjects.map((subject) => ({
      file: subject.file,
      document: subject.document,
      recorded: recordSubject(subject),
    })),
    swarm: plan.swarm,
    strategy: plan.removedStrategy ?? plan.strategy,
    ...(result.selection !== undefined && { changed: result.selection }),
    verdict,
    reasons,
    ran: scenarios,
    notRun: omissions,
    unsupported: tally.unsupported ?? [],
    notes: tally.notes ?? [],
    exemptions: listExemptions(tally),
    ended: result.ended,
    ...(result.ended === 'time' && { cutOffSeeds: result.cutOffSeeds }),
    seeds: tally.runs,
    ...outcomes,
    vacuous: tally.vacuous,
    errors: tally.errorCount,
    verified: tally.verified,
    divergences: tally.divergenceCount,
    buckets: listBuckets(tally).map((bucket) => serializeBucket(result, bucket)),
    ...(tally.alsoViolated !== undefined && {
      alsoViolated: listBuckets({ buckets: tally.alsoViolated }).map((bucket) =>
        serializeBucket(result, bucket),
      ),
    }),
    ...(plan.known === undefined
      ? {}
      : {
          known: plan.known,
          knownFailures: listBuckets({ buckets: tally.known ?? {} }),
          knownNotSeen: listUnseenFailures(result),
        }),
    coverage: {
      operations: tally.operations,
      faults: tally.faults,
      marks: tally.marks,
      ...(tally.ownMarks !== undefined && { ownMarks: tally.ownMarks }),
      ...(tally.requests === undefined ? {} : { requests: tally.requests }),
      ...(tally.routes !== undefined && {
        routes: listRoutes(tally).flatMap(([scenario, { counts }]) =>
          counts.map((count) => ({ scenario, ...serializeRoute(count) })),
        ),
      }),
      ...(tally.plans !== undefined && { systematic: listPlanCoverage(tally, result.selection) }),
      ...(tally.smallRuns !== undefined && { smallRuns: listSmallRunCoverage(tally) }),
      ...(tally.experiments !== undefined && {
        experiments: listExperimentCoverage(tally, result.selection),
      }),
      ...(tally.branches !== undefined && serializeBranches(result)),
      missed,
    },
    properties: tally.verdicts,
    ...(tally.figures === undefined ? {} : { figures: summarizeMetrics(result) }),
    ...(tally.outages !== undefined && { outages: summarizeOutages(result) }),
    pairs: Object.keys(tally.pairs).length,
    sinceNewMs: Math.round(result.sinceNewMs),
    ...(comparison === null ? {} : { comparison }),
    events: tally.events,
    virtualUs: tally.virtualUs,
    elapsedMs: Math.round(result.elapsedMs),
    workers: result.workers,
    resumedSeeds: result.resumed,
    stateError: result.stateError,
    replacedWorkers: result.replacedWorkers ?? 0,
    ...(result.inputs === undefined ? {} : { inputs: summarizeFingerprints(result.inputs) }),
    ...(result.hasUnknownInputs === true ? { hasUnknownInputs: true } : {}),
    tally,
  };
}

function serializeBranches(result: CampaignResult): Record<string, unknown> {
  const branches = listBranches(result.tally);
  return {
    branches: branches.map(({ file, line, column, kind, runs, first }) => ({
      file,
      line,
      column,
      kind,
      runs,
      ...(first && {
        scenario: first.scenario,
        seed: first.seed,
        reproduce: formatRunCommand(result, first),
      }),
    })),
    errorHandlers: branches.filter(isErrorHandler).map(({ file, line, column, kind, runs }) => ({
      file: shortenPath(file),
      line,
      column,
      kind,
      runs,
    })),
  };
}

function serializeBucket(result: CampaignResult, bucket: Bucket): Record<string, unknown> {
  return {
    signature: bucket.signature,
    seed: bucket.seed,
    property: bucket.property,
    kind: bucket.kind,
    place: bucket.place,
    ...(bucket.afterKnown !== undefined && { afterKnown: bucket.afterKnown }),
    count: bucket.count,
    scenario: bucket.scenario,
    ...(bucket.checked !== undefined && { checked: bucket.checked }),
    ...(bucket.assertionSite !== undefined && { assertionSite: bucket.assertionSite }),
    sentence: bucket.sentence,
    ...(bucket.states !== undefined && { states: bucket.states }),
    ...(bucket.assumptions !== undefined && { assumptions: bucket.assumptions }),
    ...(bucket.allowedBy !== undefined && { allowedBy: bucket.allowedBy }),
    ...(bucket.acceptance !== undefined && { acceptance: bucket.acceptance }),
    ...(bucket.injected !== undefined && { injected: bucket.injected }),
    hash: bucket.hash,
    ...(bucket.environment !== undefined && { environment: bucket.environment }),
    events: bucket.events,
    reproduce: formatBucketCommand(result, bucket, projectPath),
  };
}
