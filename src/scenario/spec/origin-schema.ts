import { z } from 'zod';

/** A copy of a scenario. It is validated when it runs. */
export const storedDocumentSchema = z.record(z.string(), z.unknown());

export const runSourceSchema = z.strictObject({
  scenario: z.string().describe('the name of that scenario'),
  file: z.string().describe('its file').optional(),
  bundled: z.string().describe('its full name, if it ships with splitbrain').optional(),
  set: z.array(z.string()).describe('the values of --set').optional(),
  swarm: z.boolean().describe('whether --swarm was set').optional(),
  strategy: z.string().describe('the strategy, if it was pct or guided').optional(),
  settings: storedDocumentSchema.describe('its keys at the time, without --set').optional(),
});

export const originSchema = z.strictObject({
  source: runSourceSchema.describe('the scenario in which the failure was found'),
  original: storedDocumentSchema.describe('the scenario of the run before shrinking').optional(),
  secrets: z
    .record(z.string(), z.string())
    .describe(
      'the fingerprints of the secrets that the run had, and the other variables of its shell',
    )
    .optional(),
});

/** The scenario that the user wrote or named, and the options that derived a run from it. */
export type RunSource = z.infer<typeof runSourceSchema>;
export type RunOrigin = z.infer<typeof originSchema>;
