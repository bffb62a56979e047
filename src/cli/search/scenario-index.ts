import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';

import { packagePath } from '../../util/package-paths.ts';
import type { Searchable } from './search-scenarios.ts';

/** What lists say of a scenario. */
export interface Described extends Searchable {
  readonly declaredViolated: readonly string[];
}

/** Written by `tools/build.mjs`: to compile hundreds of scenarios for one list takes seconds. */
const FILE = packagePath('dist/scenarios.json');

/** What the scenarios that came with the package are about, by what their files contain: an edited one is not among them. */
export class ScenarioIndex {
  readonly #known: Readonly<Record<string, Described>>;

  constructor() {
    this.#known = existsSync(FILE)
      ? (JSON.parse(readFileSync(FILE, 'utf8')) as Record<string, Described>)
      : {};
  }

  /** Of several scenarios in one module, `file` is the module with a name. */
  find(file: string): Described | undefined {
    if (!existsSync(file)) return undefined;
    const content = createHash('sha256').update(readFileSync(file)).digest('hex');
    return this.#known[content];
  }
}
