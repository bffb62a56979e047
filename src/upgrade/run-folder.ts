import { asMapping, withDefaults } from './data.ts';
import { upgradeName } from './old-names.ts';
import { upgradeScenarioText, type HasClients } from './scenario-text.ts';
import { readVersion } from './version.ts';

export const RUN_FORMAT = 'splitbrain-run/2';

/**
 * Upgrades a `run.json`. Version 1 has no `format`. No command reads `run`, so it stays as it was.
 * @throws FormatError
 */
export function upgradeRunRecord(data: unknown, hasClients: HasClients): unknown {
  const record = asMapping(data);
  if (record['format'] !== undefined && readVersion(record, RUN_FORMAT) === 2) return data;
  const stored = record['scenarioText'];
  const scenarioText =
    typeof stored === 'string' ? upgradeScenarioText(stored, hasClients) : stored;
  return {
    ...withDefaults(record, { modules: [], clients: null, checkpoints: [] }),
    format: RUN_FORMAT,
    scenarioText,
    // The digest would select the user's file, which now gives another run.
    ...(scenarioText !== stored && { scenarioDigest: undefined }),
  };
}

/**
 * Upgrades a `schedule.json`. Like a scenario it has no version, because users edit it and copy it
 * between folders. The lines stay where they are, for error messages.
 */
export function upgradeSchedule(text: string): string {
  return text.replaceAll(/(?<="kind"\s*:\s*")[\w-]+(?=")/g, (kind) => upgradeName(kind));
}
