import { readFileSync } from 'node:fs';
import { simulation } from 'splitbrain';

/** No fault starts later than this. */
export const UNTIL_MS = 10_000;
export const DURATION_MS = 60_000;

/**
 * Creates the simulation of the bug in the folder of `moduleUrl`, where each `entry` is resolved.
 * The variable FAULTS selects a profile (`auto` by default), `none`, or the manifest's `schedule`.
 */
export function bugSimulation(moduleUrl, { services, ...options }) {
  const resolveEntry = ([name, service]) => [
    name,
    typeof service.entry === 'string'
      ? { ...service, entry: new URL(service.entry, moduleUrl) }
      : service,
  ];
  return simulation({
    name: new URL('.', moduleUrl).pathname.split('/').at(-2),
    services: Object.fromEntries(Object.entries(services).map(resolveEntry)),
    duration: `${DURATION_MS}ms`,
    ...options,
    faults: selectFaults(moduleUrl, process.env.FAULTS ?? 'auto'),
  });
}

function selectFaults(moduleUrl, name) {
  if (name === 'none') return [];
  if (name === 'schedule')
    return JSON.parse(readFileSync(new URL('bug.json', moduleUrl), 'utf8')).schedule;
  return { profile: name, until: `${UNTIL_MS}ms` };
}
