import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import { EPOCH_MS, getEpochMs, recordInput, type NodeEnv } from '../../../sim/index.ts';

/** Returns the SQL text, reading it from a file if `schema` is a path or URL. */
export function readSchema(schema: string | URL): string {
  const isFile = schema instanceof URL || /^\S[^\n;]*\.sql$/i.test(schema);
  if (!isFile) return schema;
  recordInput('content', schema instanceof URL ? fileURLToPath(schema) : resolve(schema));
  return readFileSync(schema, 'utf8');
}

const READS_CLOCK =
  /\b(?:now|today|tomorrow|yesterday|timeofday|age|uuidv7|sysdate|cur(?:date|time)|localtime(?:stamp)?|(?:current|utc|unix|clock|statement|transaction)_(?:date|time|timestamp))\b/i;
const RUNS_QUERIES = /\b(?:into|insert|copy|select|call|do)\b/i;

/**
 * Returns the date at which the schema is loaded. Each date needs an engine of its own, so a schema
 * that cannot store the time gets the default.
 */
export function getSchemaDateMs(env: NodeEnv, sql: string): number {
  const epochMs = getEpochMs(env);
  // PGlite's timers overflow if its clock goes back by weeks.
  if (epochMs <= EPOCH_MS) return epochMs;
  return READS_CLOCK.test(sql) && RUNS_QUERIES.test(sql) ? epochMs : EPOCH_MS;
}
