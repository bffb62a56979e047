import { spawnSync } from 'node:child_process';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/** The oldest supported release that conda-forge has. */
const OTHER_RELEASES = ['26.1'];

export class NoBinaryError extends Error {}

/** Lists the supported releases of Node.js, except for the one that is running. */
export function listOtherReleases() {
  return OTHER_RELEASES.filter((version) => !process.versions.node.startsWith(`${version}.`));
}

/** Installs a package such as `nodejs=26.1` from conda-forge, once, and returns the program's path. */
export function installProgram(folder, spec, program) {
  const prefix = join(folder, spec.replace('=', '-'));
  const binary = join(prefix, process.platform === 'win32' ? `${program}.exe` : `bin/${program}`);
  // An interrupted installation may have the program without its libraries.
  const marker = join(prefix, '.installed');
  if (existsSync(marker)) return binary;
  rmSync(prefix, { recursive: true, force: true });
  const channel = ['--channel', 'conda-forge', '--override-channels'];
  const args = ['create', '--yes', '--prefix', prefix, ...channel, spec];
  const { status, error, stderr } = spawnSync('micromamba', args, {
    encoding: 'utf8',
    timeout: 300_000,
  });
  if (status === 0) {
    writeFileSync(marker, '');
    return binary;
  }
  const complaint = error?.message ?? stderr.trim().split('\n').slice(-3).join('; ');
  throw new NoBinaryError(
    `cannot get ${spec}: 'micromamba ${args.join(' ')}' failed.\n  It said: ${complaint}${error?.code === 'ENOENT' ? '\n  Install micromamba, then try again.' : ''}`,
  );
}

/**
 * Returns the Node.js binaries given as arguments, or else in SPLITBRAIN_TEST_NODES (separated like
 * PATH), or else null.
 */
export function readGivenBinaries() {
  if (process.argv.length > 2) return process.argv.slice(2);
  const listed = process.env.SPLITBRAIN_TEST_NODES;
  return listed ? listed.split(delimiter) : null;
}
