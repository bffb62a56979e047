import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';

import { isStream, OutputLog, readTextFile } from '../../util/index.ts';
import { FormatError, MUTANTS_FORMAT, upgradeMutantsLine } from '../../upgrade/index.ts';
import type { Subject } from '../documents/document.ts';
import type { BugSearchResult, BugSearchTask } from './bug-search.ts';
import { CampaignError } from '../campaign/seeds.ts';
import { MUTANTS_STATE } from '../campaign/state-kinds.ts';

interface Line {
  /** A hash of the scenarios that were searched. */
  readonly digest: string;
  readonly part: BugSearchResult;
  readonly format: typeof MUTANTS_FORMAT;
}

/**
 * Stores finished searches, one per line, so that a long comparison can be resumed. A result is
 * reused only for the same scenarios and the same task, including its budget. A partial last line
 * is skipped.
 */
export class SearchCheckpoint {
  readonly #log: OutputLog | null;
  readonly #digest: string;
  readonly #parts = new Map<string, BugSearchResult>();
  #isTorn = false;

  /** If `path` is null, nothing is stored. */
  constructor(path: string | null, subjects: readonly Subject[]) {
    this.#log = path === null ? null : new OutputLog(path, MUTANTS_STATE);
    const documents = JSON.stringify(subjects.map(({ document }) => document));
    this.#digest = createHash('sha256').update(documents).digest('hex').slice(0, 16);
    if (path !== null && existsSync(path) && !isStream(path)) this.#read(path);
  }

  find(task: BugSearchTask): BugSearchResult | undefined {
    return this.#parts.get(JSON.stringify(task));
  }

  /**
   * Appends a finished search.
   * @throws OutputError if the file cannot be written.
   */
  add(part: BugSearchResult): void {
    if (this.#log === null) return;
    // A killed process may have left a partial line.
    const begin = this.#isTorn ? '\n' : '';
    this.#isTorn = false;
    const line: Line = { digest: this.#digest, part, format: MUTANTS_FORMAT };
    this.#log.append(`${begin}${JSON.stringify(line)}\n`);
    this.#log.close();
  }

  #read(path: string): void {
    const text = readTextFile(path);
    this.#isTorn = text !== '' && !text.endsWith('\n');
    for (const row of text.split('\n')) {
      const line = parseLine(row, path);
      if (line?.digest === this.#digest) this.#parts.set(JSON.stringify(line.part.task), line.part);
    }
  }
}

function parseLine(row: string, path: string): Line | null {
  try {
    return upgradeMutantsLine(JSON.parse(row)) as Line;
  } catch (error) {
    if (error instanceof FormatError) throw new CampaignError(`${path}: ${error.message}`);
    return null;
  }
}
