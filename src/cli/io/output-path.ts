import { findSubstituteFolder, outputPath } from '../../report/index.ts';
import { printStderr } from './output.ts';

let announced: string | undefined;

/** Like {@link outputPath}, for a file that is about to be written. It warns once of a substitute. */
export function prepareOutputPath(...names: readonly string[]): string {
  const substitute = findSubstituteFolder();
  if (substitute !== undefined && substitute !== announced)
    printStderr(
      `warning: cannot write to .splitbrain in this folder, so files go to ${substitute}`,
    );
  announced = substitute;
  return outputPath(...names);
}
