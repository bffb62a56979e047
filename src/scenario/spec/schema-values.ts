import { z } from 'zod';

import { DURATION_PATTERN, MAX_DURATION_US } from '../../protocols/index.ts';
import { parseDurationUs, PERCENT_PATTERN, SIGNED_DURATION_PATTERN } from './units.ts';
import { DATE_PATTERN, isValidDate } from './dates.ts';

// The schemas of the basic values in a scenario file. `problems.ts` compares an error with the
// exported messages to choose its fix.

export const DURATION = 'expected a duration with its unit, such as 500us, 150ms or 2s (0 or more)';
export const SIGNED_DURATION = 'expected a duration with its unit, such as 150ms or -2s';
const TOO_LONG = 'expected a duration of at most 366d';
export const PERCENT = 'expected a percentage, such as 5% or 0.1%';
export const PLAIN_NAME = 'expected lower case letters, digits and -';
export const FAULTS =
  'expected a list of faults, a profile such as default, or {profile?, weights?, scheduled?, ...}';
const NAME = 'expected a name: a letter, then letters, digits, - or _';

/** Accepts text that is not a duration at all, because the pattern check reports that. */
function isWithinMaxDuration(text: string): boolean {
  return !SIGNED_DURATION_PATTERN.test(text) || Math.abs(parseDurationUs(text)) <= MAX_DURATION_US;
}

function isAtMost100Percent(text: string): boolean {
  return !PERCENT_PATTERN.test(text) || Number(text.slice(0, -1)) <= 100;
}

export const duration = z
  .string(DURATION)
  .regex(DURATION_PATTERN, DURATION)
  .refine(isWithinMaxDuration, TOO_LONG)
  .describe('a duration: 500us, 150ms, 2s, 1m, 1h, 1d');
export const signedDuration = z
  .string(SIGNED_DURATION)
  .regex(SIGNED_DURATION_PATTERN, SIGNED_DURATION)
  .refine(isWithinMaxDuration, TOO_LONG)
  .describe('a positive or negative duration: -2s');
export const durationRange = z
  .tuple([duration, duration], 'expected a range of two durations: [min, max]')
  .describe('[min, max]');
const DATE =
  'expected a string with a date, or with a time and its offset, such as 2026-03-29 or 2026-03-29T01:59:50+01:00';
export const date = z
  .string(DATE)
  .regex(DATE_PATTERN, DATE)
  .refine(
    (text) => !DATE_PATTERN.test(text) || isValidDate(text),
    'expected a date that exists, from 1971 to 2100',
  )
  .describe('a date, or a time with its offset: 2026-03-29T01:59:50+01:00');
export const percent = z
  .string(PERCENT)
  .regex(PERCENT_PATTERN, PERCENT)
  .refine(isAtMost100Percent, 'expected a percentage of at most 100%')
  .describe('a percentage: 5%');
export const nodeName = z.string(NAME).regex(/^[A-Za-z][A-Za-z0-9_-]*$/, NAME);
export const id = nodeName.describe('an id, unique among the faults and steps of this file');
const COUNT = 'expected a whole number of 1 or more';
export const count = z.int(COUNT).positive(COUNT);
/** A run lists its keys, and each choice as often as its weight, before its first event. */
const KEY_COUNT = 'expected a number of keys from 1 to 1000000';
export const keyCount = z.int(KEY_COUNT).positive(KEY_COUNT).max(1_000_000, KEY_COUNT);
const WEIGHT = 'expected a weight: a whole number from 0 to 10000';
export const weight = z.int(WEIGHT).nonnegative(WEIGHT).max(10_000, WEIGHT);
const PPM = 'expected parts per million: a whole number from -999999 to 1000000';
export const ppm = z.int(PPM).min(-999_999, PPM).max(1_000_000, PPM);

const exponential = z
  .strictObject({
    min: duration.describe('the shortest time; default 0s').optional(),
    mean: duration.describe('the mean time, including `min`'),
  })
  .describe('`min` plus an exponentially distributed time');
const lognormal = z
  .strictObject({
    median: duration.describe('the time that half of the samples exceed'),
    sigma: z
      .number()
      .positive()
      .max(5)
      .describe(
        'standard deviation of the logarithm, above 0 and at most 5; more gives a longer tail',
      ),
  })
  .describe('a log-normal distribution: most times are near the median, and a few are much longer');
const timeOrRange = z.union([duration, durationRange]);
const bimodal = z
  .strictObject({
    fast: timeOrRange.describe('the usual time: a duration or [min, max]'),
    slow: timeOrRange.describe('the time of the slow samples: a duration or [min, max]'),
    slowShare: percent.describe('percentage of samples that are slow'),
  })
  .describe('a mix of a fast and a slow time');
export const latency = z
  .union(
    [
      duration,
      durationRange,
      z.strictObject({ exponential }),
      z.strictObject({ lognormal }),
      z.strictObject({ bimodal }),
    ],
    'expected a latency: a duration (5ms), a range ([1ms, 10ms]), or exponential, lognormal or bimodal',
  )
  .describe('constant (5ms), uniform ([1ms, 10ms]), exponential, lognormal or bimodal');

export const target = z
  .union(
    [z.string(), z.array(nodeName).min(1)],
    'expected a node, a list of nodes, or a keyword such as leader, followers, minority, random 2',
  )
  .describe(
    'a node, a list of nodes, leader, follower, followers, servers, clients, minority, majority, a role of the protocol (holder, coordinator, participants, broker, ...), a region, region of leader, random N, random N clients, primary of <server>, or replicas of <server>',
  );

// Values that only faults use.
export const connections = z.enum(['any', 'busy', 'idle', 'all']);
export const flag = z.boolean();
export const inFlight = z.enum(['delivered', 'lost']);
const STATUS = 'expected an HTTP status from 400 to 599, such as 429 or 503';
export const status = z.int(STATUS).min(400, STATUS).max(599, STATUS);
export const retryAfterFormat = z.enum(['seconds', 'date']);
const FACTOR = 'expected a slowdown factor: a whole number of 2 or more';
export const factor = z.int(FACTOR).min(2, FACTOR);
export const groups = z.array(z.array(nodeName).min(1)).min(2);
export const links = z.array(z.tuple([nodeName, nodeName]));
export const times = z.array(duration);
export const anyText = z.string();
export const textList = z.array(anyText).min(1);

export type LatencyEntry = z.infer<typeof latency>;
export type TargetEntry = z.infer<typeof target>;
