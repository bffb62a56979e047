import { isMapping } from '../util/index.ts';

/**
 * Upgrades a scenario inside a file that a release up to 0.5.0 wrote. There, no workload and no
 * script meant idle clients.
 */
export function upgradeStoredScenario<Data>(data: Data): Data {
  const isIdle = isMapping(data) && data['workload'] === undefined && data['script'] === undefined;
  const isWhole = ['name', 'title', 'topology', 'duration'].every((key) => isIdle && key in data);
  return isWhole ? { ...data, script: [] } : data;
}
