import { Console } from 'node:console';

import { moduleWith } from '../built-ins/module-with.ts';

/** `console` of one process, also as the module. */
export function consoleOf({ stdout, stderr }: NodeJS.Process): Console {
  return moduleWith(new Console({ stdout, stderr }), { Console });
}
