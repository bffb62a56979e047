import { spawnSync } from 'node:child_process';
import { delimiter, join } from 'node:path';

const SUPPORTED = ['20.19', '22', '24', '26'];

export class NoBinaryError extends Error {}

/** Lists the supported releases of Node.js, except for the major version that is running. */
export function listOtherReleases() {
  return SUPPORTED.filter((version) => parseInt(version) !== parseInt(process.versions.node));
}

/** Installs a package such as `nodejs=22` from conda-forge, once, and returns the program's path. */
export function installProgram(folder, spec, program) {
  const prefix = join(folder, spec.replace('=', '-'));
  const binary = join(prefix, process.platform === 'win32' ? `${program}.exe` : `bin/${program}`);
  const isInstalled = () => spawnSync(binary, ['--version']).status === 0;
  if (isInstalled()) return binary;
  const channel = ['--channel', 'conda-forge', '--override-channels'];
  const args = ['create', '--yes', '--quiet', '--prefix', prefix, ...channel, spec];
  const { error, stderr } = spawnSync('micromamba', args, { encoding: 'utf8', timeout: 300_000 });
  if (isInstalled()) return binary;
  const complaint = error?.message ?? stderr.trim().split('\n').slice(-3).join('; ');
  throw new NoBinaryError(
    `cannot get ${spec}: 'micromamba ${args.join(' ')}' failed.\n  It said: ${complaint}\n  Install micromamba, then try again.`,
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
