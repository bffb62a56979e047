import { z } from 'zod';

import { DECLARABLE_PROPERTIES } from '../checks/property-names.ts';
import { displayName } from '../../util/aliases.ts';
import {
  count,
  duration,
  durationRange,
  id,
  nodeName,
  weight,
  PLAIN_NAME,
} from './schema-values.ts';
import { moment, specShape, type FaultEntry } from './spec-schema.ts';

/** File systems take no longer names. */
const LONGEST_NAME = 255;
const SERVERS = 'expected how many servers (1 to 64), or their names';
const CLIENTS = 'expected how many clients (0 to 512), or their names';

const step = z.strictObject({
  id: id.optional(),
  ...moment,
  client: nodeName.describe('who asks'),
  do: z.string().describe('the operation: read, write, cas, ...'),
  key: z.string().describe('default: x').optional(),
  value: z.unknown().describe('what is written, or more that the operation needs').optional(),
});

const RATE = 'expected how many a second: a number of 0 or more';
const perSecond = z.number(RATE).nonnegative(RATE);
const arrivals = z
  .union(
    [
      z.strictObject({
        perSecond: perSecond.describe(
          'how many operations begin in a second, of all clients together',
        ),
        changes: z
          .array(z.strictObject({ at: duration, perSecond }))
          .describe('other rates, each from a time on, counted from `from`')
          .optional(),
        spacing: z
          .enum(['random', 'even'])
          .describe('random (default): independent of each other, a Poisson process')
          .optional(),
        burst: count.describe('so many begin together; the rate counts each').optional(),
      }),
      z.strictObject({ at: z.array(duration).min(1).describe('as recorded, in order') }),
    ],
    'expected {perSecond, changes?, spacing?, burst?} or {at: [times]}',
  )
  .describe(
    'when operations begin, whatever becomes of those before; without it clients ask again when they were answered',
  );

const workload = z.strictObject({
  operations: count
    .describe('operations per client; without it, as many as fit the duration')
    .optional(),
  mix: z.record(z.string(), weight).describe('operation: weight'),
  keys: count.describe('how many keys').optional(),
  skew: z
    .number('expected a number from 0 to 10')
    .min(0, 'expected a number from 0 to 10')
    .max(10, 'expected a number from 0 to 10')
    .describe(
      'how much more the first keys are wanted: the n-th 1 / n^skew times as often as x; default 0: all alike',
    )
    .optional(),
  values: z
    .union([z.literal('unique'), count], 'expected unique, or how many different values')
    .describe('unique: each write has its own value; N: values 1..N')
    .optional(),
  think: durationRange.describe('pause between operations of a client').optional(),
  arrivals: arrivals.optional(),
  from: duration.describe('when it begins; default 0s').optional(),
});

const times = {
  times: z.int().nonnegative().describe('exactly so often').optional(),
  atLeast: z.int().nonnegative().describe('default 1').optional(),
  atMost: z.int().nonnegative().optional(),
};
const requiredEvent = z.union(
  [
    z.strictObject({
      mark: z.string(),
      node: nodeName.optional(),
      where: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])).optional(),
      ...times,
    }),
    z.strictObject({
      message: z.string(),
      from: nodeName.optional(),
      to: nodeName.optional(),
      on: z.enum(['sent', 'delivered']).optional(),
      ...times,
    }),
  ],
  'expected {mark, node?, where?} or {message, from?, to?, on?}, with times, atLeast or atMost',
);
const BOUND = 'expected a whole number, or a duration: 7, 150ms';
const bound = z.union([z.int(BOUND).nonnegative(BOUND), duration], BOUND);
const requiredFigure = z
  .strictObject({ atLeast: bound.optional(), atMost: bound.optional() })
  .describe('bounds of a figure, both included; none: it is only printed');
const metricBounds = z.record(z.string(), requiredFigure);
const OUTCOME = 'expected ok, fail, info, unanswered, or {ok: the answer}';
const required = z
  .strictObject({
    okDuringFaults: z
      .array(z.string())
      .describe('operations of which one at least must succeed while a fault is on')
      .optional(),
    outcomes: z
      .record(
        nodeName,
        z.union(
          [z.enum(['ok', 'fail', 'info', 'unanswered']), z.strictObject({ ok: z.unknown() })],
          OUTCOME,
        ),
      )
      .describe('how scripted operations must end, by their id')
      .optional(),
    events: z.array(requiredEvent).describe('what must have happened, how often').optional(),
    states: z
      .record(nodeName, z.string())
      .describe('how the state of a server begins when the fault phase ends: `leader t3`')
      .optional(),
    metrics: metricBounds
      .describe('bounds for metrics, by name; these metrics are printed with the result')
      .optional(),
    figures: metricBounds.meta({ description: 'alias of `metrics`', deprecated: true }).optional(),
  })
  .describe('what must have happened, or the run does not show what it claims');

const DECLARATIONS = ['holds', 'violated'] as const;

/** The shape of a scenario file. What words mean together (names, triggers, topology) is compile.ts' business. */
export const scenarioSchema = z
  .strictObject({
    name: z
      .string()
      .regex(/^[a-z0-9][a-z0-9-]*$/, PLAIN_NAME)
      .max(LONGEST_NAME, `expected a name of at most ${LONGEST_NAME} letters`)
      .describe('what commands call it: lower case letters, digits and -'),
    title: z.string().describe('one line for lists'),
    claim: z.string().describe('what this run shows, in sentences').optional(),
    source: z.string().describe('where the claim comes from').optional(),
    tags: z.array(z.string()).describe('words to find it by').optional(),
    protocol: z.string().describe('what runs: see splitbrain list --protocols'),
    protocolFile: z
      .string()
      .min(1)
      .describe(
        'the program or services file that defines the protocol; looked up beside this file, above it, then in the working directory',
      )
      .optional(),
    bug: z
      .union(
        [z.string(), z.array(z.string()).min(1)],
        'expected the id of a planted bug, or a list',
      )
      .describe('run this planted bug, or these, instead of the correct code')
      .optional(),
    topology: z
      .strictObject({
        servers: z
          .union(
            [
              z.int(SERVERS).min(1, SERVERS).max(64, SERVERS),
              z.array(nodeName).min(1, SERVERS).max(64, SERVERS),
            ],
            SERVERS,
          )
          .describe('how many (n1, n2, ...), or their names'),
        clients: z
          .union(
            [z.int(CLIENTS).min(0, CLIENTS).max(512, CLIENTS), z.array(nodeName).max(512, CLIENTS)],
            CLIENTS,
          )
          .describe('how many (c1, c2, ...), or their names; default: none')
          .optional(),
      })
      .describe('the nodes'),
    config: z
      .record(z.string(), z.unknown())
      .describe('of the protocol; see splitbrain list --protocols')
      .optional(),
    ...specShape,
    duration: specShape.duration.unwrap(),
    workload: workload.describe('what clients do of their own accord').optional(),
    script: z.array(step).describe('operations of clients, one by one').optional(),
    require: required.optional(),
    properties: z
      .record(z.string(), z.enum(DECLARATIONS))
      .meta({
        description:
          'what this run shows: of the consistency levels, of every run and of the protocol (splitbrain list --properties); default: holds',
        // Editors offer these; each protocol has more.
        properties: Object.fromEntries(
          [...DECLARABLE_PROPERTIES.map(displayName), ...DECLARABLE_PROPERTIES].map((known) => [
            known,
            { type: 'string', enum: DECLARATIONS },
          ]),
        ),
      })
      .optional(),
  })
  .describe('A splitbrain scenario');

/** A scenario file as the user wrote it. */
export type WrittenScenario = z.infer<typeof scenarioSchema>;
/**
 * A scenario in the form that is searched, shrunk and stored: `faults` lists the scheduled faults,
 * each with an id, and `nemesis` holds the profile.
 */
export type ScenarioFile = Omit<WrittenScenario, 'faults'> & { faults?: FaultEntry[] | undefined };
export type RequireEntry = z.infer<typeof required>;
export type RequiredEventEntry = z.infer<typeof requiredEvent>;
export type RequiredFigureEntry = z.infer<typeof requiredFigure>;
export type StepEntry = z.infer<typeof step>;
export type { LatencyEntry, TargetEntry } from './schema-values.ts';
export type { FaultEntry, LinkEntry, MomentEntry, TriggerEntry } from './spec-schema.ts';
