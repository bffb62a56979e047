import type { CampaignComparison } from '../../search/campaign/compare.ts';
import type { CampaignResult } from '../../search/campaign/campaign.ts';
import type { RecordedSubject, Subject } from '../../search/documents/document.ts';
import { summarizeFingerprints } from '../../search/campaign/campaign-inputs.ts';
import { bucketsOf } from '../../search/campaign/tally.ts';
import { judgeCampaign, outcomeCounts } from '../../search/campaign/verdict.ts';
import { summedFigures } from './figure-tally-lines.ts';
import { ANY_WORD } from '../../protocols/kit/protocol.ts';
import { fileOfProtocol } from '../../scenario/registry.ts';
import { reproduceBucket } from './campaign-text.ts';
import { isInFile, projectPath, scenarioWord } from '../reproduce.ts';

/**
 * Records what `merge` needs to know about a scenario on a machine that has neither its file nor
 * its protocol's code.
 */
function recordedSubject({ document, file, protocols, recorded }: Subject): RecordedSubject {
  if (recorded !== undefined) return recorded;
  const word = scenarioWord(document.name, file, projectPath);
  const protocol = protocols[document.protocol];
  const code = fileOfProtocol(document.protocol);
  if (protocol === undefined || code === null) return { word };
  return {
    word,
    protocol: {
      ...(isInFile(code, file) ? {} : { file: projectPath(code) }),
      ...(protocol.marks === ANY_WORD ? {} : { marks: protocol.marks }),
      asksItself: protocol.asksItself === true,
    },
  };
}

/**
 * Converts a campaign to the JSON format in docs/reference/output.md. Seeds and hashes are strings.
 */
export function campaignJson(
  result: CampaignResult,
  requireCoverage: boolean,
  comparison: CampaignComparison | null = null,
): Record<string, unknown> {
  const { tally, header, plan } = result;
  const { verdict, reasons, missed } = judgeCampaign(result, requireCoverage);
  return {
    format: 'splitbrain-fuzz/1',
    splitbrain: header.splitbrain,
    scenarios: header.scenarios,
    seedRange: header.seeds,
    shard: header.shard,
    digest: header.digest,
    subjects: result.subjects.map((subject) => ({
      file: subject.file,
      document: subject.document,
      recorded: recordedSubject(subject),
    })),
    swarm: plan.swarm,
    strategy: plan.strategy,
    verdict,
    reasons,
    unsupported: tally.unsupported ?? [],
    notes: tally.notes ?? [],
    ended: result.ended,
    seeds: tally.runs,
    ...outcomeCounts(result),
    vacuous: tally.vacuous,
    errors: tally.errorCount,
    verified: tally.verified,
    divergences: tally.divergenceCount,
    buckets: bucketsOf(tally).map((bucket) => ({
      signature: bucket.signature,
      seed: bucket.seed,
      property: bucket.property,
      count: bucket.count,
      scenario: bucket.scenario,
      sentence: bucket.sentence,
      hash: bucket.hash,
      events: bucket.events,
      reproduce: reproduceBucket(result, bucket, projectPath),
    })),
    ...(plan.known === undefined
      ? {}
      : {
          known: plan.known,
          knownFailures: bucketsOf({ buckets: tally.known ?? {} }),
        }),
    coverage: {
      operations: tally.operations,
      faults: tally.faults,
      marks: tally.marks,
      ...(tally.requests === undefined ? {} : { requests: tally.requests }),
      missed,
    },
    properties: tally.verdicts,
    ...(tally.figures === undefined ? {} : { figures: summedFigures(result) }),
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
