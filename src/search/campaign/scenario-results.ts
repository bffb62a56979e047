import type { CampaignOutcome } from './campaign.ts';
import { describeAssumed } from './exemption-tally.ts';
import { countScenario, type ScenarioCounts } from './scenario-tally.ts';
import { listBuckets, type Bucket } from './bucket.ts';
import { listNewFailures, type Tally, type VerdictCounts } from './tally.ts';

/** The outcome of one property over all runs of a scenario. */
export interface PropertyOutcome {
  readonly name: string;
  readonly outcome: 'passed' | 'failed' | 'inconclusive' | 'skipped';
  /** Missing if it passed. */
  readonly reason?: string;
}

/** The runs and outcomes of one scenario of a campaign. */
export interface ScenarioResult extends Readonly<ScenarioCounts> {
  readonly name: string;
  readonly protocol: string;
  readonly properties: readonly PropertyOutcome[];
  /** Its assumptions, and the properties that may fail. Missing if it has none. */
  readonly assumed?: string;
}

/** The findings about all runs together, each as `scenario/property`. */
interface CampaignFindings {
  readonly missingViolations: readonly string[];
  readonly unexercised: readonly string[];
}

export function listScenarioResults(
  { tally, subjects }: CampaignOutcome,
  findings: CampaignFindings,
): ScenarioResult[] {
  const keys = [
    ...new Set([
      ...Object.keys(tally.verdicts),
      ...findings.missingViolations,
      ...findings.unexercised,
    ]),
  ];
  return subjects.map(({ document: { name, protocol } }) => {
    const counts = countScenario(tally, name);
    const properties = keys
      .filter((key) => key.startsWith(`${name}/`))
      .map((key) => ({
        name: key.slice(name.length + 1),
        ...decideProperty(tally, key, findings),
      }));
    const assumed = describeAssumed(tally, name, counts.runs);
    return { name, protocol, ...counts, properties, ...(assumed !== '' && { assumed }) };
  });
}

function decideProperty(
  tally: Tally,
  key: string,
  { missingViolations, unexercised }: CampaignFindings,
): Omit<PropertyOutcome, 'name'> {
  const isOwn = ({ scenario, property }: Bucket): boolean => `${scenario}/${property}` === key;
  const failure = listNewFailures(tally).find(isOwn);
  if (failure !== undefined) return { outcome: 'failed', reason: failure.sentence };
  if (missingViolations.includes(key))
    return { outcome: 'failed', reason: 'expected to fail, but no run violated it' };
  const known = listBuckets({ buckets: tally.known ?? {} }).find(isOwn);
  if (known !== undefined)
    return { outcome: 'skipped', reason: `known failure: ${known.signature}` };
  if (unexercised.includes(key))
    return {
      outcome: 'inconclusive',
      reason:
        tally.exemptions?.[key] === undefined ? 'not exercised in any run' : 'violated and excused',
    };
  const excused = tally.exemptions?.[key];
  if (excused !== undefined)
    return {
      outcome: 'skipped',
      reason: `violated and excused in ${excused.runs} of the runs: ${excused.reason}`,
    };
  return decideByCounts(tally.verdicts[key]!, tally.inconclusive);
}

function decideByCounts(
  { holds = 0, violated = 0, inconclusive = 0, cutShort = 0 }: VerdictCounts,
  undecidedRuns: number,
): Omit<PropertyOutcome, 'name'> {
  // Without undecided runs, a violation is the only possible cause.
  if (inconclusive > cutShort && undecidedRuns > 0)
    return { outcome: 'inconclusive', reason: `inconclusive in ${inconclusive} of the runs` };
  if (inconclusive > 0)
    return {
      outcome: 'skipped',
      reason: `cut short in ${inconclusive} of the runs, and held in ${holds}`,
    };
  return holds + violated > 0
    ? { outcome: 'passed' }
    : { outcome: 'skipped', reason: 'not checked in any run' };
}
