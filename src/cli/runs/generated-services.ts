import { basename, dirname, join } from 'node:path';
import { parse } from 'yaml';

import { writeScenario } from '../../search/index.ts';
import { readTextFile } from '../../util/index.ts';
import { RESOLVED_FOLDER } from './service-files.ts';
import { getServicesFiles } from '../inputs/module-loader.ts';

/**
 * A services file that `--set` generated is not in version control, so a corpus entry or an export
 * needs a copy. Returns the copy for `directory`, or null if `code` is one of the user's files.
 */
export function copyGeneratedServices(
  code: string,
  directory: string,
): { readonly file: string; readonly text: string } | null {
  if (!dirname(code).endsWith(RESOLVED_FOLDER)) return null;
  const services = parse(readTextFile(code)) as Record<string, unknown>;
  return {
    // The file name must not change, because it determines the protocol's name.
    file: join(directory, basename(code)),
    text: writeScenario(getServicesFiles().relocateServices(services, dirname(code), directory)),
  };
}
