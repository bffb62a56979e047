// The loader of user modules brings the code for services, so it is imported for the first module.

import type { UserModule } from '../../search/index.ts';

export async function loadUserModule(
  path: string,
  warn?: (message: string) => void,
): Promise<UserModule> {
  const loader = await import('../../services/testing/modules/user-modules.ts');
  return loader.loadUserModule(path, warn);
}
