// The loader of user modules brings the code for services, so it is imported for the first module.

import type { UserModule } from '../../search/index.ts';
import type {
  compileServicesFile,
  copyServices,
  hideOverride,
  relocateServices,
} from '../../services/index.ts';

interface ServicesFiles {
  readonly compileServicesFile: typeof compileServicesFile;
  readonly copyServices: typeof copyServices;
  readonly hideOverride: typeof hideOverride;
  readonly relocateServices: typeof relocateServices;
}

let servicesFiles: ServicesFiles | undefined;

export async function loadUserModule(
  path: string,
  warn?: (message: string) => void,
): Promise<UserModule> {
  const loader = await import('../../services/testing/modules/user-modules.ts');
  servicesFiles ??= await import('../../services/define/service-file.ts');
  return loader.loadUserModule(path, warn);
}

/** Returns the reader of services files. A command tries to load such a file before it uses it. */
export function getServicesFiles(): ServicesFiles {
  if (servicesFiles === undefined) throw new Error('no services file has been loaded');
  return servicesFiles;
}
