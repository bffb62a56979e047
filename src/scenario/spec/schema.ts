// Overview: This folder defines the scenario notation as Zod schemas: schema.ts for protocol
// scenarios, service-schema.ts for services files, and spec-schema.ts for the keys that they share
// with `simulation()`, `simulate()` and `simTest()`. problems.ts turns schema errors into messages
// with a line and a fix.

import { z } from 'zod';

import { DECLARABLE_PROPERTIES, describeProperty } from '../model/property-names.ts';
import {
  count,
  keyCount,
  duration,
  durationRange,
  id,
  nodeName,
  weight,
  PLAIN_NAME,
} from './schema-values.ts';
import { SCENARIO_ASSUMPTIONS } from '../../protocols/index.ts';
import { originSchema } from './origin-schema.ts';
import {
  endpoints,
  markFilter,
  messageType,
  moment,
  specShape,
  type FaultEntry,
} from './spec-schema.ts';

/** The name becomes a file name, and file systems allow at most 255 characters. */
const MAX_NAME_LENGTH = 255;
const SERVERS = 'expected the number of servers (1 to 64), or their names';
const CLIENTS = 'expected the number of clients (0 to 512), or their names';

const step = z.strictObject({
  id: id
    .describe('unique among the faults and steps; default: op1, op2, ... by position')
    .optional(),
  ...moment,
  client: nodeName.describe('the client that performs the operation'),
  do: z.string().describe('the operation: read, write, cas, ...'),
  key: z.string().describe('the key to operate on; default: x').optional(),
  value: z.unknown().describe("the value to write, or the operation's arguments").optional(),
  choices: z
    .strictObject({
      server: nodeName.describe('the server that the client asks first').optional(),
      givesUp: z
        .boolean()
        .describe('whether a refused write fails; default: it is retried')
        .optional(),
      hold: duration.describe('how long the client holds the lock, up to 3 timeouts').optional(),
      otherCaller: z
        .enum(['asks', 'holds', 'releases', 'takes-another'])
        .describe('what a second caller in the process does with the lock; default: there is none')
        .optional(),
      refusedBy: z
        .array(z.string())
        .describe("the suite's accounts that refuse the transfer; default: none")
        .optional(),
    })
    .describe('with an adapter, what the suite would otherwise draw from the seed')
    .optional(),
});

const RATE = 'expected a rate per second: a number of 0 or more';
const perSecond = z
  .number(RATE)
  .nonnegative(RATE)
  .describe('operations started per second, over all clients');
const arrivals = z
  .union(
    [
      z.strictObject({
        perSecond,
        changes: z
          .array(
            z.strictObject({
              at: duration.describe('time of the change, relative to `from`'),
              perSecond,
            }),
          )
          .describe('later rates, as `{at, perSecond}`, with times relative to `from`')
          .optional(),
        spacing: z
          .enum(['random', 'even'])
          .describe('random (default) is a Poisson process; even uses equal intervals')
          .optional(),
        burst: count
          .describe('operations that start together; each counts towards the rate; default 1')
          .optional(),
      }),
      z.strictObject({
        at: z.array(duration).min(1).describe('recorded arrival times, in ascending order'),
      }),
    ],
    'expected {perSecond, changes?, spacing?, burst?} or {at: [times]}',
  )
  .describe('open-loop arrivals; by default each client waits for its previous response');

const KEY_NAMES = 'expected a list of names: [cart, search]';
const workload = z.strictObject({
  operations: count
    .describe('operations per client; default: as many as fit in `duration`')
    .optional(),
  minSuccesses: count
    .describe(
      'extends the fault phase, to at most 4 times `duration`, until this many operations have succeeded, including a read and a write',
    )
    .optional(),
  spareClients: count
    .describe(
      'number of clients that start operations only after a fault, an election or a write during a fault; one client always keeps its own',
    )
    .optional(),
  spareKeys: keyCount
    .describe(
      'number of further keys that only spare clients write, and seldom, so that a lost or revived value stays visible',
    )
    .optional(),
  mix: z
    .record(z.string(), weight)
    .describe('the weight of each operation, by name, at most 10000; default: an equal mix'),
  keys: keyCount
    .describe('number of keys, at most 1000000; default 1, or all of `keyNames`')
    .optional(),
  keyNames: z
    .array(nodeName, KEY_NAMES)
    .min(1, KEY_NAMES)
    .describe('names of the keys, each of which gets the metric NAME-availability')
    .optional(),
  deletedKeys: count
    .describe(
      'number of keys that `delete` chooses from; default: all. Reads of the others identify their writes, which shows more anomalies',
    )
    .optional(),
  skew: z
    .number('expected a number from 0 to 10')
    .min(0, 'expected a number from 0 to 10')
    .max(10, 'expected a number from 0 to 10')
    .describe(
      'Zipf exponent: the n-th key is used 1 / n^skew times as often as the first; default 0 (uniform)',
    )
    .optional(),
  values: z
    .union([z.literal('unique'), count], 'expected unique, or the number of distinct values')
    .describe('unique (default): each write has a new value; N: values 1..N')
    .optional(),
  think: durationRange
    .describe('think time between the operations of a client; default [1ms, 30ms]')
    .optional(),
  arrivals: arrivals.optional(),
  from: duration.describe('start time; default 0s').optional(),
});

const times = {
  times: z.int().nonnegative().describe('exact number of occurrences').optional(),
  atLeast: z
    .int()
    .nonnegative()
    .describe('minimum number of occurrences; default 1, or 0 with `atMost`')
    .optional(),
  atMost: z.int().nonnegative().describe('maximum number of occurrences').optional(),
};
const print = z
  .enum(['first', 'each'])
  .describe('the occurrences that a run prints: first (default) or each')
  .optional();
const requiredEvent = z.union(
  [
    z.strictObject({
      ...markFilter,
      ...times,
      print,
    }),
    z.strictObject({
      message: messageType,
      ...endpoints,
      on: z.enum(['sent', 'delivered']).describe('sent (default) or delivered').optional(),
      where: markFilter.where.describe('field values that the message must have'),
      ...times,
      print,
    }),
  ],
  'expected {mark, node?, where?} or {message, from?, to?, on?, where?}, with times, atLeast or atMost',
);
const BOUND_PATTERN = /^\d+(\.\d+)?(%|us|ms|s|m|h|d)$/;
const BOUND = 'expected a number, a percentage or a duration: 7, 99.5%, 150ms';
const bound = z.union(
  [z.number(BOUND).nonnegative(BOUND), z.string(BOUND).regex(BOUND_PATTERN, BOUND)],
  BOUND,
);
const requiredMetric = z
  .strictObject({
    atLeast: bound.describe("the lowest value, in the metric's unit: 7, 99.5% or 150ms").optional(),
    atMost: bound.describe("the highest value, in the metric's unit").optional(),
  })
  .describe('inclusive bounds of a metric; without bounds it is only printed');
const metricBounds = z.record(z.string(), requiredMetric);
const OUTCOME = 'expected ok, fail, info, unanswered, or {ok: the returned value}';
const required = z
  .strictObject({
    okDuringFaults: z
      .array(z.string())
      .describe('operations that must each succeed at least once while a fault is active')
      .optional(),
    outcomes: z
      .record(
        nodeName,
        z.union(
          [
            z.enum(['ok', 'fail', 'info', 'unanswered']),
            z.strictObject({
              ok: z.unknown().describe('the operation must succeed and return this value'),
            }),
          ],
          OUTCOME,
        ),
      )
      .describe(
        'expected outcome of scripted operations, by id: ok, fail, info, unanswered or `{ok: value}`',
      )
      .optional(),
    events: z.array(requiredEvent).describe('marks or messages that must occur').optional(),
    states: z
      .record(nodeName, z.string())
      .describe(
        "expected prefix of each server's state at the end of the fault phase, such as `leader t3`",
      )
      .optional(),
    metrics: metricBounds
      .describe(
        'inclusive `{atLeast, atMost}` bounds by metric name; these metrics are printed with the result',
      )
      .optional(),
  })
  .describe('expectations that show that the run exercised what the scenario claims');

const DECLARATIONS = ['holds', 'violated', 'may-fail'] as const;

/**
 * The schema of a scenario file. compile.ts checks the references between its parts, such as node
 * names and triggers.
 */
export const scenarioSchema = z
  .strictObject({
    name: z
      .string()
      .regex(/^[a-z0-9][a-z0-9-]*$/, PLAIN_NAME)
      .max(MAX_NAME_LENGTH, `expected a name of at most ${MAX_NAME_LENGTH} characters`)
      .describe(
        'the name used on the command line: lower-case letters, digits and -; default: the name of the file',
      ),
    title: z.string().describe('a one-line summary for lists and reports; default: the name'),
    claim: z.string().describe('a description of what the scenario demonstrates').optional(),
    source: z.string().describe('a citation for the claim').optional(),
    baseline: z
      .string()
      .min(1)
      .describe(
        'the name of a scenario that differs in one setting; `run` suggests comparing the two',
      )
      .optional(),
    tags: z.array(z.string()).describe('keywords for `splitbrain list`').optional(),
    suiteLevel: z
      .enum(['sequential', 'causal'])
      .describe(
        'a level to check besides those that the protocol declares; a campaign also looks for a history that violates the next stronger level',
      )
      .optional(),
    pinned: z
      .array(z.string())
      .describe(
        'keys that a suite or --swarm does not vary, such as `network.loss`; --set adds its own',
      )
      .optional(),
    edited: z
      .boolean()
      .describe(
        'set by the playground: every violation fails the run, even a declared or exempt one, and none ends it; an unmet `require` is only reported',
      )
      .optional(),
    origin: originSchema
      .describe('set by `shrink`: where the run came from, which `corpus add` keeps')
      .optional(),
    protocol: z.string().describe('the protocol to run; see `splitbrain list --protocols`'),
    protocolFile: z
      .string()
      .min(1)
      .describe(
        "the module or services file that defines the protocol; searched in this file's folder, its parents, then the working directory",
      )
      .optional(),
    bug: z
      .union(
        [z.string(), z.array(z.string()).min(1)],
        'expected the id of a planted bug, or a list',
      )
      .describe('the planted bug, or list of bugs, to run in place of the correct code')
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
          .describe(
            'number of servers (n1, n2, ...), or their names; default: 3 to 6, depending on the protocol',
          ),
        clients: z
          .union(
            [z.int(CLIENTS).min(0, CLIENTS).max(512, CLIENTS), z.array(nodeName).max(512, CLIENTS)],
            CLIENTS,
          )
          .describe(
            'number of clients (c1, c2, ...), or their names; default: those of the script, or 3 with a workload',
          )
          .optional(),
      })
      .describe('the nodes of the simulation'),
    config: z
      .record(z.string(), z.unknown())
      .describe('settings of the protocol; see `splitbrain list --protocols NAME`')
      .optional(),
    ...specShape,
    duration: duration.describe(
      'length of the fault phase; default: until 5s after the last scheduled fault or step, plus the TTL of a lock or the time for a failover',
    ),
    workload: workload
      .describe(
        'randomly generated client operations, or `default`; a file without `script` has the default workload, and `script: []` leaves the clients idle',
      )
      .optional(),
    script: z.array(step).describe('scripted client operations').optional(),
    require: required.optional(),
    assumes: z
      .array(z.enum(SCENARIO_ASSUMPTIONS))
      .describe('what the system relies on; no random fault breaks it')
      .optional(),
    properties: z
      .record(z.string(), z.enum(DECLARATIONS))
      .meta({
        description:
          'expected verdict by property name: holds (default), violated, or may-fail if a setting explains the violation; see `splitbrain list --properties`',
        // Editors complete these names. Each protocol adds its own invariants.
        properties: Object.fromEntries(
          DECLARABLE_PROPERTIES.flatMap((known) => {
            const value = {
              type: 'string',
              enum: DECLARATIONS,
              description: describeProperty(known),
            };
            return [known, known].map((name) => [name, value]);
          }),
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
export type RequiredMetricEntry = z.infer<typeof requiredMetric>;
export type StepEntry = z.infer<typeof step>;
export type { LatencyEntry, TargetEntry } from './schema-values.ts';
export type { FaultEntry, LinkEntry, MomentEntry, TriggerEntry } from './spec-schema.ts';
