import { z } from 'zod';

import { FAULT_DEFINITIONS, type FaultKind } from '../../sim/faults/fault-kinds.ts';
import { NEMESIS_KINDS, NEMESIS_PROFILES } from '../../sim/faults/nemesis-profile.ts';
import { LEFT_STATES } from '../scenario.ts';
import { FAULT_ALIASES, displayName } from '../../util/aliases.ts';
import { capacitySchema } from './capacity-schema.ts';
import { faultKeyShape } from './fault-schema.ts';
import {
  count,
  duration,
  durationRange,
  FAULTS,
  id,
  latency,
  nodeName,
  percent,
  ppm,
  signedDuration,
  weight,
} from './schema-values.ts';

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

export const moment = {
  at: duration.describe('virtual time since the start of the run').optional(),
  when: trigger.optional(),
  after: duration.describe('with `when`: how long after it').optional(),
};
const until = z.union(
  [duration, z.strictObject(moment)],
  'expected a time (2s) or a moment ({when: ..., after: ...})',
);

const FAULT_ALIAS_NAMES = Object.keys(FAULT_ALIASES) as (keyof typeof FAULT_ALIASES)[];

const fault = z.strictObject({
  id: id.describe('unique among the faults and steps; default: f1, f2, ... by position').optional(),
  ...moment,
  for: duration
    .describe('how long it lasts; without for and until, to the end of the fault phase')
    .optional(),
  until: until.describe('a time, or a moment').optional(),
  kind: z
    .enum([...FAULT_DEFINITIONS.map(([kind]) => kind), ...FAULT_ALIAS_NAMES])
    .describe(
      FAULT_DEFINITIONS.map(([kind, { says }]) => `${displayName(kind)}: ${says}`).join('\n'),
    ),
  ...faultKeyShape(),
  mayMiss: z
    .boolean()
    .describe(
      'true: this fault may go without effect; by default such a run proves nothing (exit 2)',
    )
    .optional(),
});

const profileNames = Object.keys(NEMESIS_PROFILES) as [string, ...string[]];
const profileName = z.enum(profileNames);
const profile = z.strictObject({
  profile: profileName.describe('see splitbrain list --nemesis').optional(),
  weights: z
    .partialRecord(z.enum([...NEMESIS_KINDS, ...FAULT_ALIAS_NAMES]), weight)
    .describe('how often each kind of fault is drawn')
    .optional(),
  gap: durationRange.describe('between two faults').optional(),
  for: durationRange.describe('how long each lasts').optional(),
  from: duration.describe('no fault begins earlier; default 0s').optional(),
  until: duration.describe('no fault begins later; default: the end of the fault phase').optional(),
});
const faultList = z.array(fault);
const profileWithList = profile.extend({
  scheduled: faultList.describe('a list of faults that happen besides the random ones').optional(),
});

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

/** The schema of each key of a `SimulationSpec`. Both kinds of scenario file include it. */
export const specShape = {
  seed: z
    .string('a seed is text: write it in quotes, because YAML numbers lose digits beyond 2^53')
    .describe("what decides all chance, any text in quotes; default: '1'")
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
      sync: latency.describe('how long it takes to force writes; default [500us, 3ms]').optional(),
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
  duration: duration.describe('length of the fault phase').optional(),
  liveness: liveness
    .describe('after the heal, every client must be served within this; none: not asked')
    .optional(),
  idle: duration
    .describe(
      'how long the run continues without requests after that; no leader may change; default 0s',
    )
    .optional(),
  maxEvents: count.describe('a run that has more of them ends there; default 1000000').optional(),
  faults: z
    .union([faultList, profileName, profileWithList], FAULTS)
    .describe(
      'what breaks: a list of scheduled faults, or a profile that draws random faults from the seed (`default`, or a mapping)',
    )
    .optional(),
  nemesis: z
    .union(
      [profileName, profile],
      `expected a profile (${profileNames.join(', ')}) or {profile?, weights?, gap?, for?, from?, until?}`,
    )
    .describe('the older spelling of a profile under `faults`; generated files use it')
    .optional(),
};

export const specSchema = z.object(specShape);

/** A spec that has passed the schema. */
export type WrittenSpec = z.infer<typeof specSchema>;
/** A fault that starts at a time or on an event. Its `id` defaults to f1, f2, ... by position. */
export type ScheduledFault = z.infer<typeof fault>;
export type FaultEntry = Omit<ScheduledFault, 'id' | 'kind'> & { id: string; kind: FaultKind };
export type LinkEntry = z.infer<z.ZodObject<typeof link>>;
export type MomentEntry = z.infer<z.ZodObject<typeof moment>>;
export type TriggerEntry = z.infer<typeof trigger>;
