// This needs no XML library: the file has a few fixed elements and only requires escaping.
import {
  evaluateCampaign,
  listBuckets,
  type CampaignResult,
  type VerdictCounts,
} from '../../search/index.ts';
import { formatBucketCommand } from '../campaign/bucket-text.ts';
import { listCampaignNotes } from '../text/note-lines.ts';
import { sharedPath } from '../reproduce.ts';
import { displayName } from '../../util/index.ts';

/**
 * Writes JUnit XML with a suite for each scenario, a case for each property, and one case for the
 * determinism and coverage of the campaign. Seeds do not get cases, because CI pages cannot display
 * 100,000 of them.
 */
export function formatJunitXml(result: CampaignResult, requireCoverage: boolean): string {
  const { tally, header, elapsedMs } = result;
  const suites = header.scenarios.map((scenario) => formatSuite(result, scenario));
  const { campaignReasons } = evaluateCampaign(result, requireCoverage);
  const bad = campaignReasons.length > 0;
  const notes = listCampaignNotes(tally).map((note) => `Note: ${note}`);
  suites.push(
    `  <testsuite name="campaign" tests="1" failures="${bad ? 1 : 0}" errors="0" skipped="0" time="0.000">\n` +
      `    <testcase classname="campaign" name="deterministic, checked and covered" time="0.000">` +
      (bad
        ? `\n      <failure message="${attribute(campaignReasons[0]!)}">${text(campaignReasons.join('\n'))}</failure>\n    `
        : '') +
      '</testcase>\n' +
      (notes.length === 0 ? '' : `    <system-out>${text(notes.join('\n'))}</system-out>\n`) +
      '  </testsuite>',
  );
  return (
    `<?xml version="1.0" encoding="UTF-8"?>\n` +
    `<testsuites name="splitbrain fuzz" time="${seconds(elapsedMs)}">\n` +
    `  <!-- ${tally.runs} runs of seeds ${comment(header.seeds)} -->\n` +
    `${suites.join('\n')}\n</testsuites>\n`
  );
}

function formatSuite(result: CampaignResult, scenario: string): string {
  const { tally, header, elapsedMs } = result;
  const properties = Object.entries(tally.verdicts).filter(([name]) =>
    name.startsWith(`${scenario}/`),
  );
  const buckets = listBuckets(tally).filter((bucket) => bucket.scenario === scenario);
  // Every scenario runs the same seeds and every run checks all properties, so the time is divided
  // evenly.
  const suiteMs = elapsedMs / header.scenarios.length;
  const caseTime = seconds(suiteMs / Math.max(1, properties.length));
  let skipped = 0;
  const cases = properties.map(([name, verdicts]) => {
    const property = name.slice(scenario.length + 1);
    const failed = buckets.filter((bucket) => bucket.property === property);
    const open = `    <testcase classname="${attribute(scenario)}" name="${attribute(property)}" time="${caseTime}">`;
    if (failed.length > 0) {
      const body = failed
        .map(
          (bucket) =>
            `${displayName(bucket.signature)}: ${bucket.count} runs\n${bucket.sentence}\nshortest: seed ${bucket.seed}, trace ${bucket.hash}\nReproduce   ${formatBucketCommand(result, bucket, sharedPath)}`,
        )
        .join('\n\n');
      return `${open}\n      <failure message="${attribute(failed[0]!.sentence)}">${text(body)}</failure>\n    </testcase>`;
    }
    const reason = getSkipReason(verdicts);
    if (reason === null) return `${open}</testcase>`;
    skipped += 1;
    return `${open}\n      <skipped message="${reason}"/>\n    </testcase>`;
  });
  const failures = new Set(buckets.map(({ property }) => property)).size;
  return (
    `  <testsuite name="${attribute(scenario)}" tests="${cases.length}" failures="${failures}" errors="0" skipped="${skipped}" time="${seconds(suiteMs)}">\n` +
    `    <properties>\n      <property name="seeds" value="${attribute(header.seeds)}"/>\n` +
    `      <property name="runs" value="${tally.runs}"/>\n    </properties>\n` +
    `${cases.join('\n')}\n  </testsuite>`
  );
}

/** Returns null if at least one run checked the property. */
function getSkipReason(verdicts: VerdictCounts): string | null {
  const { holds = 0, notJudged = 0, violated = 0, inconclusive = 0 } = verdicts;
  if (holds === notJudged && notJudged > 0) return 'not checked in any run';
  if (holds + violated > 0) return null;
  return inconclusive > 0
    ? 'inconclusive in every run that exercised it'
    : 'not exercised in any run';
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
