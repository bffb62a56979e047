import { execFileSync } from 'node:child_process';

import { AmbientGuard } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { Member } from './member-lists.ts';

const answers = new Map<string, boolean>();

const CHECK = `const [path, name] = process.argv.slice(2);
const owner = path.split('.').reduce((object, step) => object?.[step], globalThis);
const symbol = name.slice(1);
const key = name.startsWith('@') ? (Symbol[symbol] ?? Symbol.for(symbol)) : name;
process.stdout.write(String(key in Object(owner)));`;

/** A member of the global object, of `process`, or of something below the global object. */
interface GlobalMember extends Member {
  readonly root: string;
  readonly path: string;
}

/**
 * Tells a member of a later Node.js release from one that a test runner or a polyfill has added to
 * the host. Only a new process can know, so this is asked only when a service uses the member.
 */
export function isPartOfNode({ root, path, name, isOnPrototype }: GlobalMember): boolean {
  const owner = [root, path, isOnPrototype ? 'prototype' : ''].filter(Boolean).join('.');
  const args = [owner, name.replace('#', '')];
  // A script from the command line would have every built-in module as a global.
  const ask = (): string =>
    execFileSync(process.execPath, ['--input-type=module', '-', ...args], {
      input: CHECK,
      env: {},
      encoding: 'utf8',
    });
  return getOrCreate(answers, args.join(' '), () => AmbientGuard.runUnguarded(ask) === 'true');
}
