import { z } from 'zod';

import { FAULT_DEFINITIONS } from '../../sim/faults/fault-kinds.ts';
import { NEMESIS_KINDS, NEMESIS_PROFILES } from '../../sim/faults/nemesis-profile.ts';
import { capacitySchema } from './capacity-schema.ts';
import { faultKeyShape } from './fault-schema.ts';
import { DECLARABLE_PROPERTIES } from '../checks/property-names.ts';
import { LEFT_STATES } from '../scenario.ts';
import {
  count,
  duration,
  durationRange,
  id,
  latency,
  nodeName,
  percent,
  ppm,
  signedDuration,
  weight,
  PLAIN_NAME,
} from './schema-values.ts';

/** File systems take no longer names. */
const LONGEST_NAME = 255;
const SERVERS = 'expected how many servers (1 to 64), or their names';
const CLIENTS = 'expected how many clients (0 to 512), or their names';

const link = {
  latency: latency
    .describe(
      'how long a message takes: constant (5ms), uniform ([1ms, 10ms], the default), exponential, lognormal or bimodal',
    )
    .optional(),
  loss: percent.describe('how many messages get lost; default 0%').optional(),
  burst: z
    .strictObject({ enter: percent, exit: percent, loss: percent })
    .describe('Gilbert-Elliott bursts: chance to enter and leave the bad state, and loss in it')
    .optional(),
  duplicate: percent.describe('how many arrive twice; default 0%').optional(),
  reorder: percent.describe('how many are held back, so that later ones overtake').optional(),
  reorderBy: duration.describe('for how long at most').optional(),
  fifo: z.boolean().describe('true: nothing overtakes, as on one connection').optional(),
  bytesPerSecond: count.describe('how much the link carries; default: any amount').optional(),
  queueBytes: count.describe('how much may wait before it; more is lost').optional(),
};

const TRIGGER_EXPECTED =
  'expected one trigger: {mark, node?, where?, nth?}, {message, from?, to?, on?, nth?}, ' +
  '{request, from?, to?, on?, nth?}, {event}, ' +
  '{fault, is: started|ended} or {operation, is: invoked|completed, nth?}';
const nth = count.describe('the how-many-th time, from 1').optional();
const trigger = z
  .union(
    [
      z.strictObject({
        mark: z.string(),
        node: nodeName.optional(),
        where: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])).optional(),
        nth,
      }),
      z.strictObject({
        message: z.string(),
        from: nodeName.optional(),
        to: nodeName.optional(),
        on: z.enum(['sent', 'delivered']).optional(),
        nth,
      }),
      z.strictObject({
        request: z
          .string()
          .min(1)
          .describe('of services, as `POST /seats/*` or `SET lock *`; `*` stands for anything'),
        from: nodeName.optional(),
        to: nodeName.optional(),
        on: z
          .enum(['sent', 'delivered', 'answered'])
          .describe('answered: its answer is sent')
          .optional(),
        nth,
      }),
      z.strictObject({ event: count }),
      z.strictObject({ fault: z.string(), is: z.enum(['started', 'ended']) }),
      z.strictObject({
        operation: z.string(),
        is: z.enum(['invoked', 'completed']),
        nth: count.optional(),
      }),
    ],
    TRIGGER_EXPECTED,
  )
  .describe('an event to wait for: a mark, a message, an event number, a fault or an operation');

const moment = {
  at: duration.describe('virtual time since the start of the run').optional(),
  when: trigger.optional(),
  after: duration.describe('with `when`: how long after it').optional(),
};
const until = z.union(
  [duration, z.strictObject(moment)],
  'expected a time (2s) or a moment ({when: ..., after: ...})',
);

const fault = z.strictObject({
  id,
  ...moment,
  for: duration
    .describe('how long it lasts; without for and until, to the end of the fault phase')
    .optional(),
  until: until.describe('a time, or a moment').optional(),
  kind: z
    .enum(FAULT_DEFINITIONS.map(([kind]) => kind))
    .describe(FAULT_DEFINITIONS.map(([kind, { says }]) => `${kind}: ${says}`).join('\n')),
  ...faultKeyShape(),
  mayMiss: z
    .boolean()
    .describe(
      'true: this fault may go without effect; by default such a run proves nothing (exit 2)',
    )
    .optional(),
});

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
    figures: z
      .record(z.string(), requiredFigure)
      .describe('what the run measured, by name: printed with the verdict, within these bounds')
      .optional(),
  })
  .describe('what must have happened, or the run does not show what it claims');

const DECLARATIONS = ['holds', 'violated'] as const;

const profileNames = Object.keys(NEMESIS_PROFILES) as [string, ...string[]];
export const nemesisEntry = z.union(
  [
    z.enum(profileNames),
    z.strictObject({
      profile: z.enum(profileNames).describe('see splitbrain list --nemesis').optional(),
      weights: z
        .partialRecord(z.enum(NEMESIS_KINDS), weight)
        .describe('how often each kind of fault is drawn')
        .optional(),
      gap: durationRange.describe('between two faults').optional(),
      for: durationRange.describe('how long each lasts').optional(),
      from: duration.describe('no fault begins earlier; default 0s').optional(),
      until: duration
        .describe('no fault begins later; default: the end of the fault phase')
        .optional(),
    }),
  ],
  `expected a profile (${profileNames.join(', ')}) or {profile?, weights?, gap?, for?, from?, until?}`,
);

const LEFT = `expected ${LEFT_STATES.join(', ')}`;
const liveness = z.union(
  [
    z.literal('none'),
    duration,
    z.strictObject({
      within: duration.optional(),
      heal: z
        .union(
          [z.literal('all'), z.literal('quorum-core'), z.array(nodeName).min(1)],
          'expected all, quorum-core, or the servers that are healed',
        )
        .describe(
          'all; quorum-core: servers that suffice, drawn from the seed; or these servers. What touches any other stays broken',
        )
        .optional(),
      left: z
        .record(nodeName, z.enum(LEFT_STATES, LEFT))
        .describe('with named servers: what becomes of the others for good, beside their faults')
        .optional(),
      duringFaults: z
        .boolean()
        .describe(
          'also while faults go on, a quorum that none of them touches must commit within a bound that follows from the configuration; default false',
        )
        .optional(),
    }),
  ],
  'expected a duration such as 5s, none, or {within?, heal?, left?, duringFaults?}',
);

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
    seed: z
      .string('a seed is text: write it in quotes, because YAML numbers lose digits beyond 2^53')
      .describe("what decides all chance, any text in quotes; default: '1'")
      .optional(),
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
    network: z
      .strictObject({
        ...link,
        links: z
          .array(z.strictObject({ from: nodeName, to: nodeName, ...link }))
          .describe('links of their own, each in one direction; what they leave out is as above')
          .optional(),
      })
      .describe('how messages travel')
      .optional(),
    disk: z
      .strictObject({
        sync: latency
          .describe('how long it takes to force writes; default [500us, 3ms]')
          .optional(),
        unsynced: z
          .enum(['none', 'prefix', 'subset'])
          .describe(
            'what a power loss leaves of writes that were not forced: nothing, the first ones (default), or any of them',
          )
          .optional(),
        torn: percent
          .describe('how often the last of these is half written then; default 0%')
          .optional(),
      })
      .describe('what servers keep')
      .optional(),
    capacity: capacitySchema.optional(),
    clocks: z
      .record(
        nodeName,
        z.strictObject({
          offset: signedDuration
            .describe('how far it is ahead, or behind with -; default 0s')
            .optional(),
          driftPpm: ppm.describe('how much too fast it goes, in millionths; default 0').optional(),
        }),
      )
      .describe('clocks that are wrong from the start, by node')
      .optional(),
    ties: z
      .enum(['fifo', 'shuffled'])
      .describe('what comes first in one microsecond: as it was scheduled (default), or drawn')
      .optional(),
    duration: duration.describe('length of the fault phase'),
    liveness: liveness
      .describe('after the heal, every client must be served within this; none: not asked')
      .optional(),
    idle: duration
      .describe('after that, so long nothing is asked, and nothing may change hands; default 0s')
      .optional(),
    maxEvents: count.describe('a run that has more of them ends there; default 1000000').optional(),
    workload: workload.describe('what clients do of their own accord').optional(),
    script: z.array(step).describe('operations of clients, one by one').optional(),
    faults: z.array(fault).describe('what breaks, and when').optional(),
    nemesis: nemesisEntry
      .describe('draws faults from the seed: a profile (default), or one with changes')
      .optional(),
    require: required.optional(),
    properties: z
      .record(z.string(), z.enum(DECLARATIONS))
      .meta({
        description:
          'what this run shows: of the consistency levels, of every run and of the protocol (splitbrain list --properties); default: holds',
        // Editors offer these; each protocol has more.
        properties: Object.fromEntries(
          DECLARABLE_PROPERTIES.map((known) => [known, { type: 'string', enum: DECLARATIONS }]),
        ),
      })
      .optional(),
  })
  .describe('A splitbrain scenario');

export type ScenarioFile = z.infer<typeof scenarioSchema>;
export type RequireEntry = z.infer<typeof required>;
export type RequiredEventEntry = z.infer<typeof requiredEvent>;
export type RequiredFigureEntry = z.infer<typeof requiredFigure>;
export type FaultEntry = z.infer<typeof fault>;
export type StepEntry = z.infer<typeof step>;
export type { LatencyEntry, TargetEntry } from './schema-values.ts';
export type LinkEntry = z.infer<z.ZodObject<typeof link>>;
export type MomentEntry = z.infer<z.ZodObject<typeof moment>>;
export type TriggerEntry = z.infer<typeof trigger>;
