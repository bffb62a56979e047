import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import { recordInput } from '../../../sim/guard/host-inputs.ts';

/** SQL itself, or what is in a file of it. */
export function textOf(schema: string | URL): string {
  const isFile = schema instanceof URL || /^\S[^\n;]*\.sql$/i.test(schema);
  if (!isFile) return schema;
  recordInput('content', schema instanceof URL ? fileURLToPath(schema) : resolve(schema));
  return readFileSync(schema, 'utf8');
}
