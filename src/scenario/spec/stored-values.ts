import { z } from 'zod';

// The schemas of the values in a `schedule.json`. Times are in µs, and probabilities in parts per
// million.

const US = 'expected virtual microseconds: a whole number of 0 or more';
export const us = z.int(US).nonnegative(US);
const PPM = 'expected parts per million: a whole number from 0 to 1000000';
export const ppm = z.int(PPM).min(0, PPM).max(1_000_000, PPM);
export const names = z.array(z.string()).min(1);
export const nth = z.int().positive();

export const target = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('nodes'), names, role: z.string().optional() }),
  z.strictObject({ kind: z.literal('role'), role: z.string() }),
  z.strictObject({ kind: z.literal('region'), role: z.string(), regions: z.array(names) }),
  z.strictObject({
    kind: z.enum(['primary', 'replicas']),
    service: z.string(),
    shard: z.string().optional(),
  }),
  z.strictObject({ kind: z.enum(['random', 'random-clients']), count: z.int().positive() }),
  z.strictObject({
    kind: z.enum(['followers', 'minority', 'majority', 'servers', 'clients']),
  }),
]);

const plainLatency = [
  z.strictObject({ kind: z.literal('constant'), us }),
  z.strictObject({ kind: z.literal('uniform'), minUs: us, maxUs: us }),
] as const;
export const latency = z.discriminatedUnion('kind', [
  ...plainLatency,
  z.strictObject({ kind: z.literal('exponential'), minUs: us, meanUs: us }),
  z.strictObject({ kind: z.literal('lognormal'), medianUs: us, sigmaPpm: us }),
  z.strictObject({
    kind: z.literal('bimodal'),
    fast: z.discriminatedUnion('kind', plainLatency),
    slow: z.discriminatedUnion('kind', plainLatency),
    slowPpm: ppm,
  }),
]);
