import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { unloadUserCode, Workshop, type CliResult } from './cli.ts';

const ROOT = join(import.meta.dirname, '../..');

/** The project of a reader who follows a page of the documentation. */
export class ReaderProject extends Workshop implements AsyncDisposable {
  #isEdited = false;

  /** Links the files that `npm install` would copy. */
  constructor() {
    super();
    const { files } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
    for (const file of ['package.json', ...files]) {
      const link = this.path('node_modules/splitbrain', file);
      mkdirSync(dirname(link), { recursive: true });
      symlinkSync(join(ROOT, file), link);
    }
    this.write('package.json', '{ "devDependencies": { "splitbrain": "*" } }');
  }

  read(file: string): string {
    return readFileSync(this.path(file), 'utf8');
  }

  override write(file: string, text: string): string {
    this.#isEdited = true;
    return super.write(file, text);
  }

  /** Runs a shell line. A command of the CLI runs in this process, and may end with `> FILE`. */
  async run(line: string): Promise<CliResult> {
    if (!line.startsWith('npx splitbrain ')) {
      this.#isEdited = true;
      return this.shell(line, { env: { npm_config_offline: 'true' } });
    }
    if (this.#isEdited) await this.reload();
    this.#isEdited = false;
    const [command, output] = line.split(' > ');
    const result = await this.cli(command!);
    if (output !== undefined) super.write(output, result.stdout);
    return result;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await unloadUserCode();
    this.remove();
  }
}
