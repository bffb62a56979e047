import { execFileSync } from 'node:child_process';

import { AmbientGuard } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';

const answers = new Map<string, boolean>();

const CHECK = `const steps = process.argv[2].split('.');
const key = steps.pop();
const owner = steps.reduce((object, step) => object?.[step], globalThis);
process.stdout.write(String(key in Object(owner)));`;

/**
 * Tells a member of a later Node.js release from one that a test runner or a polyfill has added to
 * the host. Only a new process can know, so this is asked only when a service uses the member.
 * @param feature A path from the global object, such as `Array.prototype.at`.
 */
export function isPartOfNode(feature: string): boolean {
  // A script from the command line would have every built-in module as a global.
  const ask = (): string =>
    execFileSync(process.execPath, ['--input-type=module', '-', feature], {
      input: CHECK,
      env: {},
      encoding: 'utf8',
    });
  return getOrCreate(answers, feature, () => AmbientGuard.runUnguarded(ask) === 'true');
}
