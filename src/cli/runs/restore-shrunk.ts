import { win32 } from 'node:path';

import type { ShrunkEntry } from '../../search/index.ts';
import { printStderr } from '../io/output.ts';
import { writeScenarioText } from './scenario-files.ts';
import { prepareOutputPath } from '../io/output-path.ts';
import { OutputError } from '../../util/index.ts';

/**
 * Writes a scenario that another machine shrank, and returns its path. Returns null if the shard
 * lacks the text, or if the file cannot be written.
 */
export function restoreShrunk({ file, text }: ShrunkEntry): string | null {
  if (text === null) return null;
  // A shard does not choose the folder. `win32` accepts the separators of every host.
  const path = prepareOutputPath('shrunk', win32.basename(file));
  try {
    writeScenarioText(path, text);
    return path;
  } catch (error) {
    if (!(error instanceof OutputError)) throw error;
    printStderr(`warning: ${error.message}`);
    return null;
  }
}
