import { join } from 'node:path';

export const PACKAGES: string = join(import.meta.dirname, '../../../packages/node_modules');
