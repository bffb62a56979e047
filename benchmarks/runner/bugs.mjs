// Reads the manifests in benchmarks/bugs.
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { join } from 'node:path';
import { z } from 'zod';

export const BENCHMARKS = fileURLToPath(new URL('..', import.meta.url));
export const DEFAULT_CACHE = join(BENCHMARKS, '.cache');

const packages = z.record(
  z.string(),
  z.string().regex(/^\d+\.\d+\.\d+(-[\w.]+)?$/, 'pin an exact version'),
);
const pattern = z
  .string()
  .min(1)
  .transform((text) => new RegExp(text));

const manifest = z.strictObject({
  source: z.url(),
  symptom: z.string(),
  buggy: packages,
  fixed: packages.nullable(),
  overrides: packages.optional(),
  before: z.iso.date().default('2026-12-20'),
  match: pattern,
  decisive: pattern.transform((expression) => new RegExp(expression, 'm')),
  schedule: z.array(z.looseObject({})),
  seed: z.string().default('1'),
  otherFailures: z.array(z.strictObject({ match: pattern, explanation: z.string() })).default([]),
});

export function listBugNames() {
  return readdirSync(join(BENCHMARKS, 'bugs'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort();
}

export function readBug(name) {
  const file = join(BENCHMARKS, 'bugs', name, 'bug.json');
  try {
    return { name, ...manifest.parse(JSON.parse(readFileSync(file, 'utf8'))) };
  } catch (error) {
    const reason = error instanceof z.ZodError ? z.prettifyError(error) : error.message;
    throw new Error(`${file}: ${reason}`, { cause: error });
  }
}

/** Returns the property and the last failing run of each bug, or null for a bug that is not found. */
export function readFinds() {
  return JSON.parse(readFileSync(join(BENCHMARKS, 'bugs', 'finds.json'), 'utf8'));
}

/** Whether the `match` of a bug or of one of its `otherFailures` describes a failure. */
export function matches({ match }, { property, sentence }) {
  return match.test(`${property}: ${sentence}`);
}
