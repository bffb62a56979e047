import {
  type RouteCount,
  type RunResult,
  listUnsuccessful,
  formatStatuses,
  listUncalledRoutes,
  countRoutes,
} from '../../scenario/index.ts';
import { formatTable } from '../../util/index.ts';
import { formatCount, getTextWidth, paint, visible, wrapAfterLabel, type Style } from './format.ts';

const MAX_NAMED_ROUTES = 5;
const WIDTH = 100;

/**
 * Formats a table with one row for each route.
 * @param scenario Named in the header, if a campaign has several.
 */
export function formatRoutes(
  counts: readonly RouteCount[],
  style: Style,
  indent: number,
  scenario?: string,
): string[] {
  const unsuccessful = listUnsuccessful(counts);
  const hasSeveralServices = counts.some(({ service }) => service !== counts[0]!.service);
  const warning = paint(style, 'yellow', '  <- never succeeded');
  const rows = counts.map((count) => [
    `  ${hasSeveralServices ? `${count.service} ` : ''}${visible(count.route)}`,
    String(count.succeeded),
    formatStatuses(count) + (unsuccessful.includes(count) ? warning : ''),
  ]);
  const title = scenario === undefined ? 'routes' : `routes of ${scenario}`;
  return formatTable([[title, 'succeeded', 'statuses'], ...rows], { indent });
}

/** Without `verbose`, the table appears only if it shows that some routes failed and others did not. */
export function formatRunRoutes({ world }: RunResult, style: Style, verbose: boolean): string[] {
  const counts = countRoutes(world);
  const isShown = verbose
    ? counts.length > 0
    : counts.length > 1 && listUnsuccessful(counts).length > 0;
  const uncalled = describeUncalledRoutes(world.scenario.skippedRoutes, counts);
  return [
    ...(isShown ? formatRoutes(counts, style, 4) : []),
    ...(uncalled === null
      ? []
      : wrapAfterLabel('    never called: ', visible(uncalled), getTextWidth(style, WIDTH))),
  ];
}

/** Counts and names the entries of `skippedRoutes` that no client called, or returns null. */
export function describeUncalledRoutes(
  skippedRoutes: readonly string[] | undefined,
  counts: readonly RouteCount[],
): string | null {
  if (skippedRoutes === undefined) return null;
  const routes = listUncalledRoutes(skippedRoutes, counts);
  if (routes.length === 0) return null;
  const more = routes.length > MAX_NAMED_ROUTES ? ', and the others in `skippedRoutes`' : '';
  return `${formatCount(routes.length, 'route')}: ${routes.slice(0, MAX_NAMED_ROUTES).join(', ')}${more}`;
}
