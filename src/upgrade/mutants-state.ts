import { asMapping, changeFields, inFields, rename, renameKeys } from './data.ts';
import { readVersion } from './version.ts';

export const MUTANTS_FORMAT = 'splitbrain-mutants/2';

/**
 * Upgrades a line of the state file of `mutants`. Version 1 has no `format`.
 * @throws FormatError
 */
export function upgradeMutantsLine(data: unknown): unknown {
  const line = asMapping(data);
  if (line['format'] !== undefined && readVersion(line, MUTANTS_FORMAT) === 2) return data;
  const part = inFields({ by: rename, signature: rename, alarmSeeds: renameKeys });
  return { ...changeFields(line, { part }), format: MUTANTS_FORMAT };
}
