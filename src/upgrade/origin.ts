import { changeFields, inFields, inItems, type Data } from './data.ts';
import { upgradeScenario, type OwnNames } from './scenario.ts';

/**
 * Upgrades the copies of scenarios that a corpus entry compares with today's files. A new entry may
 * have taken them from an old shrunk scenario, so this does not depend on its version.
 */
export function upgradeOrigin<Entry extends object>(entry: Entry, own: OwnNames): Entry {
  const settings = (copy: unknown): unknown => upgradeScenario(copy, own);
  const source = inFields({ settings, set: inItems((one) => upgradeOverride(String(one), own)) });
  return changeFields(entry as Data, { settings, original: settings, source }) as Entry;
}

/** Upgrades the key of a `--set` option. */
function upgradeOverride(override: string, own: OwnNames): string {
  return override.replace(/^[^=]+/, (key) => {
    const path = key.split('.');
    const nested = path.reduceRight<unknown>((value, name) => ({ [name]: value }), null);
    upgradeScenario(nested, own, (_, to) => {
      path[to.length - 1] = String(to.at(-1));
    });
    return path.join('.');
  });
}
