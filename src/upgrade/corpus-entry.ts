import { isMapping } from '../util/index.ts';
import { withDefaults, type Data } from './data.ts';
import { renameFailure } from './failure.ts';
import { writeImpliedWeakenings, type FindWeakenings } from './implied-weakenings.ts';
import { upgradeScenarioText, type HasClients } from './scenario-text.ts';
import { readVersion } from './version.ts';

export const CORPUS_FORMAT = 'splitbrain-corpus/3';

/**
 * Upgrades the `.expect.json` of a corpus entry.
 * @throws FormatError
 */
export function upgradeCorpusEntry(data: unknown): unknown {
  const version = readVersion(data, CORPUS_FORMAT);
  if (version === 3) return data;
  if (version === 2) return { ...(data as Data), format: CORPUS_FORMAT };
  // Releases up to 0.3.0 stored only a signature, from which no identity follows.
  const entry = withDefaults(renameFailure(data as Data), { violations: null });
  return { ...entry, format: CORPUS_FORMAT };
}

/** Upgrades the scenario file of a corpus entry. It has the version of its `.expect.json`. */
export function upgradeCorpusScenario(
  text: string,
  entry: unknown,
  hasClients: HasClients,
  findWeakenings: FindWeakenings,
): string {
  const format = isMapping(entry) ? entry['format'] : undefined;
  if (format === 'splitbrain-corpus/2') return writeImpliedWeakenings(text, findWeakenings);
  if (format !== 'splitbrain-corpus/1') return text;
  return writeImpliedWeakenings(upgradeScenarioText(text, hasClients), findWeakenings);
}
