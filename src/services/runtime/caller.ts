import { isInternalFile } from '../../util/index.ts';
import { captureFrames, findPlace, formatUserFile } from './call-site-tracker.ts';
import { isServiceScript } from './modules/service-script.ts';

export interface Caller {
  /** The innermost line of the user's own code, such as `src/jobs.js:12`. */
  readonly line: string | null;
  /** The package that made the call. Null if the user's code made it directly. */
  readonly packageName: string | null;
}

const PACKAGE_NAME = /.*node_modules\/((?:@[^/]+\/)?[^/]+)/;

/** Finds the code that called into the simulator. */
export function findCaller(): Caller {
  let packageName: string | null = null;
  for (const frame of captureFrames()) {
    const place = findPlace(frame);
    if (place === null) continue;
    const path = place.file;
    if (isInternalFile(path)) continue;
    const file = formatUserFile(path);
    if (file !== null) return { line: `${file}:${place.line}`, packageName };
    packageName ??= findPackageName(path);
  }
  return { line: null, packageName };
}

/** Lists the package of each frame up to the first one of Node.js. Null is the user's own code. */
export function listCallingPackages(): (string | null)[] {
  const files = captureFrames().map((frame) => frame.getFileName() ?? '');
  const end = files.findIndex((file) => file.startsWith('node:'));
  return (end < 0 ? files : files.slice(0, end)).filter(isServiceScript).map(findPackageName);
}

/** Returns null for a file that is not in an installed package. */
function findPackageName(path: string): string | null {
  return PACKAGE_NAME.exec(path.replaceAll('\\', '/'))?.[1] ?? null;
}
