import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { Workshop, type CliResult } from '../e2e/cli.ts';

const SCENARIOS = fileURLToPath(new URL('scenarios/', import.meta.url));

/** The reports of bundled scenarios and fixtures, by their arguments. Test files share a process. */
const generated = new Map<string, Buffer>();

/** Whether an argument may name a stored run, or a file that a test has written. */
const readsWorkshop = (arg: string): boolean =>
  !arg.startsWith(SCENARIOS) && /^last|[./]/.test(arg);

/** Generates reports with the built command line, in a temporary directory. */
export class Reports {
  readonly workshop = new Workshop();

  /** Runs `splitbrain report` with these arguments and returns the path of the report. */
  async write(name: string, args: readonly string[], code = 0): Promise<string> {
    const file = this.workshop.path(`${name}.html`);
    const key = JSON.stringify([args, code]);
    const known = generated.get(key);
    if (known !== undefined) {
      writeFileSync(file, known);
      return file;
    }
    const result = await this.cli(['report', ...args, '-o', file]);
    if (result.code !== code)
      throw new Error(
        `report ${args.join(' ')} ended with ${result.code ?? 'a signal'}: ${result.stderr}`,
      );
    if (!args.some(readsWorkshop)) generated.set(key, readFileSync(file));
    return file;
  }

  cli(args: readonly string[]): Promise<CliResult> {
    return this.workshop.cli(args);
  }

  close(): void {
    this.workshop.remove();
  }
}

/** Returns the path of a fixture scenario. */
export function getFixturePath(name: string): string {
  return join(SCENARIOS, `${name}.yaml`);
}

export function readText(file: string): string {
  return readFileSync(file, 'utf8');
}
