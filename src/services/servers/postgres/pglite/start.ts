import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

import { recordInput } from '../../../../sim/index.ts';
import { HostThread } from '../../../threads/index.ts';
import { NotInstalledError } from '../../server.ts';
import { runPhase, workerUrl } from '../../../../util/index.ts';
import { PgliteEngine } from './engine.ts';
import type { PgliteCall } from './thread.ts';

const PACKAGE = '@electric-sql/pglite';
/** Checked here and not as a peer range, which would stop npm from installing splitbrain. */
const UNSUPPORTED_VERSIONS = /^0\.[0-5]\./;

export interface Pglite {
  readonly file: string;
  readonly version: string;
}

/**
 * Finds PGlite in the user's project, or else relative to splitbrain.
 * @throws NotInstalledError with the command that installs it.
 */
export function findPglite(): Pglite {
  const found = resolvePglite();
  if (found !== null && !UNSUPPORTED_VERSIONS.test(found.version)) return found;
  const need = found === null ? 'PGlite' : `PGlite 0.6 or later, but ${found.version} is installed`;
  throw new NotInstalledError(
    `postgres() needs ${need}: npm install --save-dev ${PACKAGE}${found === null ? '' : '@latest'}`,
  );
}

function resolvePglite(): Pglite | null {
  for (const from of [join(process.cwd(), 'package.json'), import.meta.url]) {
    try {
      const file = createRequire(from).resolve(PACKAGE);
      const manifest = join(file, '..', '..', 'package.json');
      const about = JSON.parse(readFileSync(manifest, 'utf8')) as Pglite;
      recordInput('content', manifest);
      return { file, version: about.version };
    } catch {
      // Try the next location.
    }
  }
  return null;
}

export function startPglite(
  { file, version }: Pglite,
  schema: string,
  dateMs: number,
): PgliteEngine {
  const thread = new HostThread(workerUrl('pglite'));
  const start: PgliteCall = { call: 'start', package: file, version, schema, dateMs };
  return new PgliteEngine(
    thread,
    runPhase('initializing PGlite', () => thread.call<string>(start)),
  );
}
