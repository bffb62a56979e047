// A service sees Linux on x64 on every host, so that its runs are identical. Only code that
// chooses a native binary sees the host, because that binary runs there.

import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

import { AmbientGuard } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { captureStack, readFrames } from '../call-site-tracker.ts';

interface Platform {
  readonly platform: NodeJS.Platform;
  readonly arch: NodeJS.Architecture;
}

const SIMULATED: Platform = { platform: 'linux', arch: 'x64' };
const HOST: Platform = { platform: process.platform, arch: process.arch };
const IS_SAME = HOST.platform === SIMULATED.platform && HOST.arch === SIMULATED.arch;

/** Packages that find the binary of another package. */
const LOADER =
  /\/(?:node-gyp-build[\w-]*|node-pre-gyp|bindings|detect-libc|pkg-prebuilds|@neon-rs\/load|@node-rs\/helper)$/;
const PACKAGE_FOLDER = /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/;
/** `captureStack`, `getPlatform`, and the getter or function that the caller used. */
const OWN_FRAMES = 3;

const choosesBinary = new Map<string, boolean>();

/** Returns the platform for the code that called the caller. */
export function getPlatform(): Platform {
  if (IS_SAME) return SIMULATED;
  const name = readFrames(captureStack(OWN_FRAMES + 1))[OWN_FRAMES]?.getFileName() ?? '';
  const file = name.startsWith('file:') ? fileURLToPath(name) : name;
  const [folder] = PACKAGE_FOLDER.exec(file.replaceAll('\\', '/')) ?? [];
  if (folder === undefined) return SIMULATED;
  const isNative = (): boolean =>
    LOADER.test(folder) || AmbientGuard.runUnguarded(() => hasBinaries(folder));
  return getOrCreate(choosesBinary, folder, isNative) ? HOST : SIMULATED;
}

/** Makes `process.platform` and `process.arch` depend on who reads them, if the host differs. */
export function definePlatform(simulated: NodeJS.Process): void {
  if (IS_SAME) return;
  for (const key of ['platform', 'arch'] as const)
    Object.defineProperty(simulated, key, {
      get: () => getPlatform()[key],
      enumerable: true,
      configurable: true,
    });
}

/** A package builds its binary, ships one for each platform, or depends on a package for each. */
function hasBinaries(folder: string): boolean {
  if (['binding.gyp', 'prebuilds'].some((name) => existsSync(`${folder}/${name}`))) return true;
  const manifest = `${folder}/package.json`;
  return (
    existsSync(manifest) &&
    /"(?:napi|binary|[^"]+[-/]linux-x64[\w-]*)"\s*:/.test(readFileSync(manifest, 'utf8'))
  );
}
