import { EPOCH_MS } from '../../sim/index.ts';
import { TimeZone } from '../../util/index.ts';

/** An instant at which scheduled work often goes wrong. */
export interface CalendarBoundary {
  readonly atMs: number;
  /** It completes "5s before ...". */
  readonly text: string;
}

/** Jobs run again for each start date, and a service may list every zone that there is. */
const MAX_ZONES = 3;

/** Lists the first boundaries of each kind after the default start date, the riskiest first. */
export function listBoundaries(zoneNames: readonly string[]): CalendarBoundary[] {
  const known = new Set(zoneNames.flatMap((name) => TimeZone.find(name) ?? []));
  const local = [...known].filter((zone) => zone !== TimeZone.UTC);
  const zones = [
    ...local,
    ...(known.has(TimeZone.UTC) || local.length === 0 ? [TimeZone.UTC] : []),
  ].slice(0, MAX_ZONES);
  const year = new Date(EPOCH_MS).getUTCFullYear();
  const atMidnight = (month: number, day: number, name: string): CalendarBoundary[] =>
    zones.map((zone) => ({
      atMs: zone.toUtcMs(Date.UTC(year, month, day)),
      text: `${name} in ${zone.name}`,
    }));
  // January 31 has no counterpart in the next month.
  return [
    ...atMidnight(1, 1, 'the end of the month'),
    ...zones.flatMap(listOffsetChanges),
    ...atMidnight(0, 2, 'midnight'),
  ];
}

function listOffsetChanges(zone: TimeZone): CalendarBoundary[] {
  const firstMs = zone.findNextChangeMs(EPOCH_MS);
  if (firstMs === null) return [];
  return [firstMs, zone.findNextChangeMs(firstMs) ?? []].flat().map((atMs) => {
    const verb = zone.getOffsetMs(atMs) > zone.getOffsetMs(atMs - 1) ? 'starts' : 'ends';
    return { atMs, text: `daylight saving time ${verb} in ${zone.name}` };
  });
}
