import { z } from 'zod';

import {
  AUTO_PROFILE,
  DISK_CHANGES,
  FAULT_DEFINITIONS,
  WEIGHT_NAMES,
  NEMESIS_PROFILES,
  type FaultKind,
} from '../../sim/index.ts';
import { CHECK_STATEMENTS, type CheckName } from '../model/resilience-checks.ts';
import { EXPERIMENT_CHECK_STATEMENTS, type ExperimentCheck } from '../model/experiment-checks.ts';
import { LEFT_STATES } from '../model/scenario.ts';
import { capacitySchema } from './capacity-schema.ts';
import { acceptedDifferencesSchema, experimentSchema } from './experiment-schema.ts';
import { createFaultKeyShape } from './fault-schema.ts';
import {
  count,
  date,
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
  latency: latency.describe('one-way latency; default [1ms, 10ms]').optional(),
  loss: percent.describe('percentage of messages dropped; default 0%').optional(),
  burst: z
    .strictObject({
      enter: percent.describe('probability per message of entering the bad state'),
      exit: percent.describe('probability per message of leaving it'),
      loss: percent.describe('loss rate in the bad state'),
    })
    .describe('burst loss (Gilbert-Elliott model)')
    .optional(),
  duplicate: percent.describe('percentage of messages delivered twice; default 0%').optional(),
  reorder: percent
    .describe('percentage of messages delayed so that later ones overtake them; default 0%')
    .optional(),
  reorderBy: duration
    .describe('maximum extra delay of a reordered message; default 10ms')
    .optional(),
  fifo: z
    .boolean()
    .describe('true: messages arrive in order, as on one connection; default false')
    .optional(),
  bytesPerSecond: count.describe('bandwidth in bytes per second; default: unlimited').optional(),
  queueBytes: count
    .describe('size of the send queue in bytes; messages that do not fit are dropped')
    .optional(),
};

export const markFilter = {
  mark: z.string().describe('the name of a mark: an event that a node emits, such as `leader`'),
  node: nodeName.describe('the node on which it happens').optional(),
  where: z
    .record(z.string(), z.union([z.string(), z.number(), z.boolean()]))
    .describe('field values that the mark must have')
    .optional(),
};
export const messageType = z.string().describe('the type of a message, such as `AppendEntries`');
export const endpoints = {
  from: nodeName.describe('the sender').optional(),
  to: nodeName.describe('the receiver').optional(),
};

const STAGE =
  'sent (default for a message), delivered (default for a request) or answered (the response to a request is sent)';
const EDGE = 'started or ended for a fault; invoked or completed for an operation';
const TRIGGER_EXPECTED =
  'expected one trigger: {mark, node?, where?, nth?}, {message, from?, to?, on?, nth?}, ' +
  '{disk, file?, node?, nth?}, {request, from?, to?, on?, nth?, ...}, {event}, ' +
  '{fault, is: started|ended} or {operation, is: invoked|completed, nth?}';
const nth = count.describe('fire on the n-th occurrence; default 1').optional();
const trigger = z
  .union(
    [
      z.strictObject({
        ...markFilter,
        nth,
      }),
      z.strictObject({
        message: messageType,
        ...endpoints,
        on: z.enum(['sent', 'delivered']).describe(STAGE).optional(),
        nth,
      }),
      z.strictObject({
        disk: z
          .enum(DISK_CHANGES)
          .describe('a call of this method of `env.disk`, or such a change through `node:fs`'),
        file: z.string().describe('the file that is written, without its directory').optional(),
        node: markFilter.node,
        nth,
      }),
      z.strictObject({
        request: z
          .string()
          .min(1)
          .describe(
            'a request to a service, such as `POST /seats/*`, `SET lock *` or `connect`, in any letter case; `*` is a wildcard',
          ),
        ...endpoints,
        on: z.enum(['sent', 'delivered', 'answered']).describe(STAGE).optional(),
        nth,
        since: duration.describe('count requests only from this time on').optional(),
        sinceFault: z
          .string()
          .describe('count requests only from the start of the fault with this id')
          .optional(),
        before: duration.describe('stop waiting at this time').optional(),
        within: duration.describe('stop waiting this long after the counting began').optional(),
        newConnection: z
          .boolean()
          .describe(
            'count only requests on connections that were opened after the counting began; the pattern * then includes their login',
          )
          .optional(),
      }),
      z.strictObject({
        event: count.describe('the number of an event of the run, as `splitbrain show` prints it'),
      }),
      z.strictObject({
        fault: z.string().describe('the id of another fault'),
        is: z.enum(['started', 'ended']).describe(EDGE),
      }),
      z.strictObject({
        operation: z
          .string()
          .describe('the id of a script step, or the name of a recorded operation'),
        is: z.enum(['invoked', 'completed']).describe(EDGE),
        nth,
      }),
    ],
    TRIGGER_EXPECTED,
  )
  .describe('the event at which it starts, in place of `at`');

export const moment = {
  at: duration.describe('start time, in virtual time since the start of the run').optional(),
  when: trigger.optional(),
  after: duration.describe('delay after the `when` trigger').optional(),
};
const until = z.union(
  [duration, z.strictObject(moment)],
  'expected a time (2s) or a trigger ({when: ..., after: ...})',
);

const fault = z.strictObject({
  id: id.describe('unique among the faults and steps; default: f1, f2, ... by position').optional(),
  ...moment,
  for: duration
    .describe(
      'duration; without `for` or `until`, the fault lasts until the end of the fault phase',
    )
    .optional(),
  until: until.describe('end time, or `{when, after}` to end on a trigger').optional(),
  kind: z
    .enum(FAULT_DEFINITIONS.map(([kind]) => kind))
    .describe(
      FAULT_DEFINITIONS.map(([kind, { description }]) => `${kind}: ${description}`).join('\n'),
    ),
  ...createFaultKeyShape(),
  mayMiss: z
    .boolean()
    .describe(
      'true: the fault need not have an effect; otherwise a run in which it has none is inconclusive (exit code 2)',
    )
    .optional(),
});

const profileNames = [AUTO_PROFILE, ...Object.keys(NEMESIS_PROFILES)] as [string, ...string[]];
const profileName = z.enum(profileNames);
const profile = z.strictObject({
  profile: profileName
    .describe('a built-in fault profile: auto for services, or one of `splitbrain list faults`')
    .optional(),
  weights: z
    .partialRecord(z.enum(WEIGHT_NAMES), weight)
    .describe(
      'relative frequency of each kind of fault, at most 10000, named as in a schedule: `{ kill: 2, partition: 1 }`',
    )
    .optional(),
  gap: durationRange.describe('range of the time between two random faults').optional(),
  for: durationRange.describe('range of the duration of a random fault').optional(),
  aimed: percent
    .describe(
      'share of the runs in which the short faults strike just after marks, messages and disk writes; default: 50% for a protocol of your own without `weights`, otherwise 0%',
    )
    .optional(),
  from: duration.describe('earliest start of a random fault; default 0s').optional(),
  until: duration
    .describe('latest start of a random fault; default: the end of the fault phase')
    .optional(),
});
const faultList = z.array(fault);
const profileWithList = profile.extend({
  scheduled: faultList
    .describe('scheduled faults to inject in addition to the random ones')
    .optional(),
});

const LEFT = `expected ${LEFT_STATES.join(', ')}`;
const liveness = z.union(
  [
    z.literal('none'),
    duration,
    z.strictObject({
      within: duration
        .describe('the time bound; default: derived from the configuration')
        .optional(),
      extend: z
        .boolean()
        .describe(
          "true: the bound starts again whenever a protocol's backlog shrinks; default: true without `within`",
        )
        .optional(),
      check: z
        .enum(['reads', 'full'], 'expected reads or full')
        .describe(
          'reads: only final reads; full: also new writes, features, state and traffic; default: full with a workload',
        )
        .optional(),
      maxMessageChain: count
        .describe('the number of messages that may cause each other without a pause; default 500')
        .optional(),
      heal: z
        .union(
          [z.literal('all'), z.literal('quorum-core'), z.array(nodeName).min(1)],
          'expected all, quorum-core, or a list of the servers to heal',
        )
        .describe(
          'the servers to heal: all (default), quorum-core (a quorum picked from the seed) or a list; faults on the others continue',
        )
        .optional(),
      left: z
        .record(nodeName, z.enum(LEFT_STATES, LEFT))
        .describe('with a `heal` list: a permanent fault for other servers (cut, down or paused)')
        .optional(),
      duringFaults: z
        .boolean()
        .describe(
          'true: during faults, a quorum that no fault affects must commit within a bound derived from the configuration',
        )
        .optional(),
    }),
  ],
  'expected a duration such as 5s, none, or {within?, extend?, check?, maxMessageChain?, heal?, left?, duringFaults?}',
);

const MARKS = "expected the names of marks, such as ['log overwritten']";
const ROUTES = "expected a list of routes, such as ['DELETE /users/:id']";
const checkSwitches = Object.fromEntries(
  Object.entries({ ...CHECK_STATEMENTS, ...EXPERIMENT_CHECK_STATEMENTS }).map(
    ([name, statement]) => [
      name,
      z.boolean('expected true or false').describe(statement).optional(),
    ],
  ),
) as Record<CheckName | ExperimentCheck, z.ZodOptional<z.ZodBoolean>>;

/** The schema of each key of a `SimulationSpec`. Both kinds of scenario file include it. */
export const specShape = {
  seed: z
    .string(
      'the seed must be a string: put it in quotes, because YAML numbers lose digits beyond 2^53',
    )
    .describe("determines every random choice; any quoted string; default: '1'")
    .optional(),
  network: z
    .strictObject({
      ...link,
      regions: z
        .record(nodeName, z.array(nodeName))
        .describe(
          'the nodes of each region, such as { us: [n1, n2], eu: [n3] }; other clients are dealt to the regions in turn',
        )
        .optional(),
      links: z
        .array(
          z.strictObject({
            between: z
              .tuple([nodeName, nodeName], 'expected two nodes or regions, such as [us, eu]')
              .describe('two nodes or regions, for both directions')
              .optional(),
            from: nodeName.describe('the sending node or region, for one direction').optional(),
            to: nodeName.describe('the receiving node or region').optional(),
            ...link,
          }),
        )
        .describe(
          'overrides for some links: their ends, and any of the `network` keys above `regions`',
        )
        .optional(),
    })
    .describe('network latency and loss')
    .optional(),
  disk: z
    .strictObject({
      sync: latency.describe('fsync latency; default [500us, 3ms]').optional(),
      unsynced: z
        .enum(['none', 'prefix', 'subset'])
        .describe('the unsynced writes that survive a power loss: none, prefix (default) or subset')
        .optional(),
      torn: percent
        .describe('probability that the last surviving unsynced write is torn; default 0%')
        .optional(),
      tornAt: z
        .enum(['byte', 'sector'])
        .describe(
          'where an append can be torn: at any byte (default), or only between sectors of 512 bytes, which leaves a record of `env.disk` whole',
        )
        .optional(),
    })
    .describe('disk latency and crash behaviour')
    .optional(),
  capacity: capacitySchema.optional(),
  startDate: date
    .describe(
      'the date at which the clocks of services and servers start, such as 2026-03-29T01:59:50+01:00; default 2026-01-01',
    )
    .optional(),
  clocks: z
    .record(
      nodeName,
      z.strictObject({
        offset: signedDuration
          .describe('offset from the true time, negative if behind; default 0s')
          .optional(),
        driftPpm: ppm
          .describe('drift in parts per million, negative if slow; default 0')
          .optional(),
      }),
    )
    .describe('initial clock offset and drift, by node name')
    .optional(),
  ties: z
    .enum(['fifo', 'shuffled'])
    .describe('order of events in the same microsecond: fifo (default) or shuffled')
    .optional(),
  duration: duration.describe('length of the fault phase; default 5s').optional(),
  liveness: liveness
    .describe(
      'time within which every client must be served after the faults end; none skips this phase; without final reads, as for services, the clients are checked only if it is set',
    )
    .optional(),
  idle: duration
    .describe(
      'time without requests after the liveness phase, in which the leader must not change; default 0s',
    )
    .optional(),
  runToEnd: z
    .boolean()
    .describe(
      'true continues after every violation; false stops at the first unexpected one; by default, a run continues until its data and its declared properties are decided',
    )
    .optional(),
  maxEvents: count.describe('stops the run after this many events; default 1000000').optional(),
  faults: z
    .union([faultList, profileName, profileWithList, z.literal('none')], FAULTS)
    .describe(
      'faults to inject: a list of scheduled faults, a profile of random faults (`default`, or a mapping), or `none`; default: none in `run`, and random faults in `fuzz`',
    )
    .optional(),
  checks: z
    .union(
      [z.boolean(), z.strictObject(checkSwitches)],
      `expected true, false, or a mapping with true or false for some of: ${Object.keys(checkSwitches).join(', ')}`,
    )
    .describe(
      'turns the optional checks of services on or off, all or by name; default: on with the fault profiles `auto` and `default`; a check that is named with `true` must be exercised, unless all checks are listed',
    )
    .optional(),
  acceptedDifferences: acceptedDifferencesSchema
    .describe(
      'failures of `requests-linearizable` and `requests-atomic` to accept; each failure prints its entry',
    )
    .optional(),
  skippedRoutes: z
    .array(z.string(ROUTES).regex(/^[A-Z]+ \/\S*(?: \S+)?$/, ROUTES), ROUTES)
    .describe(
      'routes of the API that the clients leave out; each summary counts those that were never called',
    )
    .optional(),
  requiredMarks: z
    .array(z.string(MARKS).min(1, MARKS), MARKS)
    .describe('marks that some run of a campaign must reach; `--require-coverage` enforces it')
    .optional(),
  experiment: experimentSchema
    .describe(
      'one experiment of `requests-linearizable` or `requests-atomic`, which every run carries out; `shrink` and `corpus add` write it',
    )
    .optional(),
  nemesis: z
    .union(
      [profileName, profile],
      `expected a profile (${profileNames.join(', ')}) or {profile?, weights?, gap?, for?, from?, until?}`,
    )
    .describe('a profile that is written beside `faults`, with the same keys except `scheduled`')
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
