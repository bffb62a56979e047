import { asMapping, withDefaults } from './data.ts';
import { writeImpliedWeakenings, type FindWeakenings } from './implied-weakenings.ts';
import { upgradeName } from './old-names.ts';
import { upgradeScenarioText, type HasClients } from './scenario-text.ts';
import { readVersion } from './version.ts';

export const RUN_FORMAT = 'splitbrain-run/3';

/**
 * Upgrades a `run.json`. Version 1 has no `format`. No command reads `run`, so it stays as it was.
 * @throws FormatError
 */
export function upgradeRunRecord(
  data: unknown,
  hasClients: HasClients,
  findWeakenings: FindWeakenings,
): unknown {
  const record = asMapping(data);
  const version = record['format'] === undefined ? 1 : readVersion(record, RUN_FORMAT);
  if (version === 3) return data;
  const stored = record['scenarioText'];
  const upgradeText = (text: string): string =>
    writeImpliedWeakenings(
      version === 1 ? upgradeScenarioText(text, hasClients) : text,
      findWeakenings,
    );
  const scenarioText = typeof stored === 'string' ? upgradeText(stored) : stored;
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
