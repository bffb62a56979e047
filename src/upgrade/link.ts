import { ifMapping } from './data.ts';
import { upgradeStoredScenario } from './scenario.ts';
import { readVersion } from './version.ts';

export const LINK_FORMAT = 'splitbrain-link/2';

/**
 * Upgrades the data of a playground link. Version 1 is a bare list of scenarios.
 * @throws FormatError
 */
export function upgradeLink(data: unknown): unknown {
  if (!Array.isArray(data)) {
    readVersion(data, LINK_FORMAT);
    return data;
  }
  const upgrade = ifMapping((scenario) => ({
    // The first playground marked an edited scenario only by its name.
    ...(String(scenario['name']).endsWith('-edited') && { edited: true }),
    ...upgradeStoredScenario(scenario),
  }));
  return { format: LINK_FORMAT, scenarios: data.map((scenario) => upgrade(scenario)) };
}
