import { join, parse } from 'node:path';

import { findSubstituteFolder, outputPath } from '../../report/index.ts';
import { checkOutputFolder, isInput, isNoFiles, OWN_FILE } from '../../util/index.ts';
import { printStderr } from './output.ts';

let announced: string | undefined;

/**
 * Like {@link outputPath}, for a file that is about to be written. It warns once of a substitute,
 * and numbers the name if it is that of an input.
 */
export function prepareOutputPath(...names: readonly string[]): string {
  const substitute = findSubstituteFolder();
  if (substitute !== undefined && substitute !== announced)
    printStderr(
      `warning: cannot write to .splitbrain in this folder, so files go to ${substitute}`,
    );
  announced = substitute;
  const path = outputPath(...names);
  const { dir, name, ext } = parse(path);
  let free = path;
  for (let number = 2; ext !== '' && isInput(free); number += 1)
    free = join(dir, `${name}-${number}${ext}`);
  return free;
}

/** @throws OutputError if the command could not save its runs. */
export function checkRunsFolder(): void {
  if (isNoFiles()) return;
  const fix = 'Choose another working directory, or pass --no-files';
  checkOutputFolder(outputPath('runs'), { ...OWN_FILE, fix });
}
