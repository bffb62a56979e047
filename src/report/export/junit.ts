// This needs no XML library: the file has a few fixed elements and only requires escaping.
import {
  evaluateCampaign,
  formatPlace,
  isSameFailure,
  listNewFailures,
  listUnseenFailures,
  type Bucket,
  type CampaignResult,
  type Omission,
  type PropertyOutcome,
  type ScenarioResult,
} from '../../search/index.ts';
import { formatBucketCommand, formatSignature } from '../campaign/bucket-text.ts';
import { nameUnseenFailure } from '../campaign/known-text.ts';
import { listCampaignNotes } from '../text/note-lines.ts';
import { sharedPath } from '../reproduce.ts';
import { formatSharedScenario, type SharedFailure } from './shared-scenario.ts';

interface TestCase extends PropertyOutcome {
  /** The body of a failure. */
  readonly details?: string;
}

/**
 * Writes JUnit XML with a suite for each scenario, a case for each property, and one case for the
 * determinism and coverage of the campaign. Seeds do not get cases, because CI pages cannot display
 * 100,000 of them.
 */
export function formatJunitXml(
  result: CampaignResult,
  requireCoverage: boolean,
  shrunk: readonly SharedFailure[] = [],
): string {
  const { tally, header, elapsedMs } = result;
  const { campaignReasons, scenarios, omissions } = evaluateCampaign(result, requireCoverage);
  const suites = scenarios.map((scenario) => formatScenario(result, scenario, shrunk));
  const notes = listCampaignNotes(tally).map((note) => `Note: ${note}`);
  const campaign: TestCase = {
    name: 'deterministic, checked and covered',
    outcome: campaignReasons.length > 0 ? 'failed' : 'passed',
    reason: campaignReasons.join('; '),
    details: campaignReasons.join('\n'),
  };
  const unseen = listUnseenFailures(result).map((failure): TestCase => ({
    name: `known failure ${nameUnseenFailure(failure)}`,
    outcome: 'skipped',
    reason: 'it did not occur',
  }));
  suites.push(
    formatSuite('campaign', [campaign, ...omissions.map(toSkippedCase), ...unseen], 0, {
      after: notes.length === 0 ? [] : [`    <system-out>${text(notes.join('\n'))}</system-out>`],
    }),
  );
  return (
    `<?xml version="1.0" encoding="UTF-8"?>\n` +
    `<testsuites name="splitbrain fuzz" time="${seconds(elapsedMs)}">\n` +
    `  <!-- ${tally.runs} runs of seeds ${comment(header.seeds)} -->\n` +
    `${suites.join('\n')}\n</testsuites>\n`
  );
}

function toSkippedCase({ kind, name, scenario, reason }: Omission): TestCase {
  const label = scenario === undefined ? name : `${scenario}/${name}`;
  return { name: `${kind} ${label}`, outcome: 'skipped', reason };
}

function formatScenario(
  result: CampaignResult,
  scenario: ScenarioResult,
  shrunk: readonly SharedFailure[],
): string {
  const { tally, header, elapsedMs } = result;
  const { name, runs, protocol, properties, assumed } = scenario;
  const buckets = listNewFailures(tally).filter((bucket) => bucket.scenario === name);
  const findShrunk = (bucket: Bucket): SharedFailure | undefined =>
    shrunk.find(({ failure }) => isSameFailure(failure, bucket));
  const getSentence = (bucket: Bucket): string => findShrunk(bucket)?.sentence ?? bucket.sentence;
  const formatBucket = (bucket: Bucket): string => {
    const found = findShrunk(bucket);
    return [
      `${formatSignature(bucket)}: ${bucket.count} runs`,
      [getSentence(bucket), formatPlace(bucket.place)].join('\n').trim(),
      ...(bucket.allowedBy ?? []),
      `shortest: seed ${bucket.seed}, trace ${bucket.hash}`,
      `Reproduce   ${formatBucketCommand(result, bucket, sharedPath)}`,
      ...(found === undefined ? [] : ['', formatSharedScenario(found.scenario)]),
    ].join('\n');
  };
  const cases = properties.map((property): TestCase => {
    const own = buckets.filter((bucket) => bucket.property === property.name);
    return {
      ...property,
      name: own[0]?.checked ?? property.name,
      ...(own[0] && { reason: getSentence(own[0]) }),
      details: own.map(formatBucket).join('\n\n'),
    };
  });
  const facts = Object.entries({
    seeds: header.seeds,
    runs: String(runs),
    protocol,
    ...(assumed !== undefined && { assumed }),
  }).map(([key, value]) => `      <property name="${key}" value="${attribute(value)}"/>`);
  // Runs and checks are not timed separately, so the time is divided evenly.
  return formatSuite(name, cases, elapsedMs / header.scenarios.length, {
    before: ['    <properties>', ...facts, '    </properties>'],
  });
}

function formatSuite(
  suite: string,
  cases: readonly TestCase[],
  elapsedMs: number,
  { before = [], after = [] }: Partial<Record<'before' | 'after', readonly string[]>>,
): string {
  const count = (wanted: TestCase['outcome']): number =>
    cases.filter(({ outcome }) => outcome === wanted).length;
  const elements = cases.map(({ name, outcome, reason = '', details = '' }) => {
    const open = `    <testcase classname="${attribute(suite)}" name="${attribute(name)}" time="${seconds(elapsedMs / cases.length)}">`;
    if (outcome === 'passed') return `${open}</testcase>`;
    const body =
      outcome === 'failed'
        ? `<failure message="${attribute(reason)}">${text(details)}</failure>`
        : `<skipped message="${attribute(reason)}"/>`;
    return `${open}\n      ${body}\n    </testcase>`;
  });
  return [
    `  <testsuite name="${attribute(suite)}" tests="${cases.length}" failures="${count('failed')}" errors="0" skipped="${count('skipped') + count('inconclusive')}" time="${seconds(elapsedMs)}">`,
    ...before,
    ...elements,
    ...after,
    '  </testsuite>',
  ].join('\n');
}

function seconds(ms: number): string {
  return (ms / 1_000).toFixed(3);
}

/** Escapes text content, and replaces the characters that XML 1.0 does not allow at all. */
function text(raw: string): string {
  return raw
    .replaceAll(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]/g, '?')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}

function attribute(raw: string): string {
  return text(raw).replaceAll('"', '&quot;').replaceAll('\n', ' ');
}

function comment(raw: string): string {
  return text(raw).replaceAll('--', '- -');
}
