import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';

import { packagePath } from '../../util/index.ts';
import type { Searchable } from '../../search/index.ts';

/** The fields of a scenario that `list` prints. */
export interface ScenarioDescription extends Searchable {
  readonly declaredViolated: readonly string[];
}

/**
 * `tools/build.mjs` writes this index, because compiling hundreds of scenarios for each `list`
 * would take seconds.
 */
const FILE = packagePath('dist/scenarios.json');

/**
 * Descriptions of the bundled scenarios, keyed by content hash so that an edited file is not found.
 */
export class ScenarioIndex {
  readonly #known: Readonly<Record<string, ScenarioDescription>>;

  constructor() {
    this.#known = existsSync(FILE)
      ? (JSON.parse(readFileSync(FILE, 'utf8')) as Record<string, ScenarioDescription>)
      : {};
  }

  /** Returns undefined for `module:name`, which is not a path on disk. */
  find(file: string): ScenarioDescription | undefined {
    if (!existsSync(file)) return undefined;
    const content = createHash('sha256').update(readFileSync(file)).digest('hex');
    return this.#known[content];
  }
}
