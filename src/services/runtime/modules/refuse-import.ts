import { AmbientGuard } from '../../../sim/index.ts';
import { canHostImport, hostModule } from './host-loader.ts';
import type { Reject } from './loader-interfaces.ts';
import type { ModuleRequest } from './syntax/es-module.ts';

/**
 * The errors that call an import invalid or unsupported, which a later release may allow. A missing
 * file or export is not among them, because that depends on the process's disk and conditions.
 * @standard The error codes of Node.js
 */
const INVALID_IMPORT = /^ERR_(?:INVALID_|UNSUPPORTED_|UNKNOWN_|IMPORT_ATTRIBUTE_)/;

/** Makes the run inconclusive if the running Node.js accepts an import that failed with `error`. */
export function refuseIfHostImports(
  error: unknown,
  { specifier, attributes }: Omit<ModuleRequest, 'isSource'>,
  from: string,
  reject: Reject,
): void {
  const { code = '' } = error as NodeJS.ErrnoException;
  // The host has its built-in modules loaded, and so does not check their attributes.
  if (!INVALID_IMPORT.test(code) || from.startsWith('data:') || hostModule.isBuiltin(specifier))
    return;
  if (!AmbientGuard.runUnguarded(() => canHostImport(specifier, attributes, from))) return;
  const clause = Object.keys(attributes).length === 0 ? '' : ` with ${JSON.stringify(attributes)}`;
  reject(
    `import '${specifier}'${clause}`,
    `Node.js loads it, but splitbrain reports ${code}. Load it in another way, or update splitbrain.`,
  );
}
