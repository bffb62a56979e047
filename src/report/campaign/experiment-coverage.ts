import type { ExperimentCoverage } from '../../search/index.ts';
import { visible } from '../../util/index.ts';
import { formatCount, wrapAfterLabel } from '../text/format.ts';

const MAX_NAMED_EXPERIMENTS = 5;
const MAX_NAMED_ROUTES = 12;
const WIDTH = 100;

/**
 * Describes how many of a scenario's experiments a campaign covered, and how to run the rest.
 * @param command The `fuzz` command that selects the scenario and its experiments.
 */
export function formatExperimentCoverage(
  coverage: ExperimentCoverage,
  command: string,
  showsName: boolean,
): string[] {
  const { planned, covered, checks, notCarriedOut, remaining, remainingSeeds } = coverage;
  const label = '  experiments    ';
  const name = showsName ? `${coverage.scenario}: ` : '';
  if (planned === 0) {
    const names = checks.map(({ check }) => check).join(' and ');
    return wrapAfterLabel(label, `${name}none, so nothing was checked for ${names}`, WIDTH);
  }
  const parts = checks.map((one) => `${one.check} ${one.covered} of ${one.planned}`).join(', ');
  const total = `${covered} of ${formatCount(planned, 'experiment')} covered`;
  const lines = wrapAfterLabel(label, `${name}${total}: ${parts}`, WIDTH);
  if (notCarriedOut.length > 0) {
    const more = notCarriedOut.length > MAX_NAMED_EXPERIMENTS ? ', ...' : '';
    const names = notCarriedOut.slice(0, MAX_NAMED_EXPERIMENTS).join(', ') + more;
    const text = `${notCarriedOut.length} could not be carried out (${names}); \`run --seed ${notCarriedOut[0]!}\` shows why`;
    lines.push(...wrapAfterLabel('    ', text, WIDTH));
  }
  for (const { check, uncoveredRoutes: routes } of checks)
    if (routes.length > 0)
      lines.push(
        `    ${check} did not cover ${formatCount(routes.length, 'route')}:`,
        ...routes.slice(0, MAX_NAMED_ROUTES).map((route) => `      ${visible(route)}`),
        ...(routes.length > MAX_NAMED_ROUTES ? ['      ... (--json lists all)'] : []),
      );
  if (remainingSeeds !== null)
    lines.push(`    ${remaining} left: ${command} --seeds ${remainingSeeds}`);
  return lines;
}
