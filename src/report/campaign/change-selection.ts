import type { ChangeSelection, PlanSelection } from '../../search/index.ts';
import { formatCount, visible } from '../text/format.ts';

const MAX_NAMED_FILES = 5;
const SHORT_COMMIT_DIGITS = 8;

/** Describes what `fuzz --changed` selected: for each scenario, a summary and then its reasons. */
export function describeSelection({ revision, commit, plans }: ChangeSelection): string[][] {
  const since = `since ${visible(revision)} (${commit.slice(0, SHORT_COMMIT_DIGITS)})`;
  return plans.map((plan) => [
    `${plans.length > 1 ? `${plan.scenario}: ` : ''}${plan.runs.length} of ${formatCount(plan.faultPoints, 'fault point')}${formatExperiments(plan)} selected by the changes ${since}`,
    ...listReasons(plan),
  ]);
}

function formatExperiments({ experiments, experimentCount = 0 }: PlanSelection): string {
  if (experiments === undefined) return '';
  return ` and ${experiments.length} of ${formatCount(experimentCount, 'experiment')}`;
}

function listReasons({ runs, attributed, unattributed, ignored }: PlanSelection): string[] {
  if (unattributed.length > 0)
    return [
      `the whole plan is selected, because these files cannot be attributed to call sites: ${formatFiles(unattributed)}`,
    ];
  const reasons = [
    runs.length > 0
      ? `selected by file, with all calls of the requests that pass through: ${formatFiles(attributed)}`
      : `nothing was tested, because ${ignored.length > 0 ? 'every changed file is ignored' : 'no file has changed'}`,
  ];
  if (ignored.length > 0)
    reasons.push(
      `ignored as documentation, tests or output that the simulation does not read: ${formatFiles(ignored)}`,
    );
  return reasons;
}

function formatFiles(files: readonly string[]): string {
  const more = files.length > MAX_NAMED_FILES ? `, and ${files.length - MAX_NAMED_FILES} more` : '';
  return visible(files.slice(0, MAX_NAMED_FILES).join(', ')) + more;
}
