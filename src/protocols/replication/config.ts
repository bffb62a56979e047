import { choice, count, delay, duration, flag, row, workedOut } from '../kit/config/config-rows.ts';
import type { Above, ConfigOf, ConfigRow } from '../kit/config/config-table.ts';
import { shownValue } from '../kit/config/durations.ts';
import { ConfigError, type ConfigInput, type Unfit } from '../kit/protocol.ts';
import { SYSTEM_NAMES, systemNamed } from './systems.ts';

/** So many copies: a number, `majority`, or `all`. `of`: how many there are. */
function copies(
  preset: number | string,
  sentence: string,
  more: { readonly needs?: string } = {},
  of: (above: Above) => number = ({ servers }) => servers,
): ConfigRow<number, ''> {
  const parse = (key: string, value: unknown, _model: string, above: Above): number => {
    const all = of(above);
    if (value === 'all') return all;
    if (value === 'majority') return (all >> 1) + 1;
    if (typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= all)
      return value;
    throw new ConfigError(
      key,
      `${key} is ${shownValue(value)}, not a number of copies from 1 to ${all}`,
      'write a number, majority, or all',
    );
  };
  const schema = {
    anyOf: [{ enum: ['majority', 'all'] }, { type: 'integer', minimum: 1 }],
  };
  const type = 'number of copies, majority, or all';
  return row({ type, unit: '', schema, parse }, preset, sentence, more);
}

const ofEachKey = ({ config }: Above): number => config['copies'] as number;

export const configTable = {
  system: choice(
    ['none', ...SYSTEM_NAMES],
    'A real system, whose rules all other keys then have by default.',
  ),
  writes: choice(
    ['primary', 'quorum', 'regions', 'chain'],
    'Who takes writes: one server, which orders them for all; any server, which asks enough copies; each region by itself; or the head of a chain, whose first server of the topology is the master that links it.',
  ),
  acknowledge: copies(
    1,
    'How many copies, with that of the primary, must have a write before its client is told.',
  ),
  copyHas: choice(
    ['flushed', 'received', 'applied'],
    'When a copy counts as having a write: on its disk, in its memory, or when it also shows it to readers.',
  ),
  acknowledgeWithin: duration(
    '0s',
    'How long the primary waits for these copies; 0s for as long as it takes.',
  ),
  afterThat: choice(
    ['unknown', 'asynchronous'],
    'What it does then: it tells the client that the outcome is unknown, or goes on without the others until one has caught up.',
    { needs: 'acknowledgeWithin' },
  ),
  primaryShows: choice(
    ['applied', 'acknowledged'],
    'What the primary lets others read: each write at once, or only when enough copies have it.',
  ),
  newPrimaryShows: choice(
    ['acknowledged', 'applied'],
    'What a primary that begins, after a failover or a start of its own, lets others read of what it has then: only what enough copies have, or all of it.',
    { needs: 'primaryShows: acknowledged' },
  ),
  copiesShow: choice(
    ['applied', 'acknowledged'],
    'What other copies let people read: all that they have, or only what enough copies are known to have.',
  ),
  flush: choice(
    ['always', 'everySecond', 'never', 'buffered'],
    'When a server forces its writes to the disk: before they count, each second, or never by itself; buffered: the primary keeps them in its own memory, and writes, forces and ships them each 200 ms.',
  ),
  shipEvery: duration('0s', 'How long the primary collects writes before it ships them.'),
  applyDelay: duration('0s', 'How long after its arrival a copy shows a write to readers.'),
  leastReplicas: count(
    0,
    'How many other copies must have answered within mostLag, or the primary refuses writes.',
  ),
  mostLag: delay('10s', 'See leastReplicas.', { needs: 'leastReplicas' }),
  reads: choice(
    ['primary', 'pinned', 'random', 'session'],
    'Whom clients ask for a value: the primary (of a chain the tail), always the same server, any, or any that has what their session has seen.',
  ),
  primaryAfterWrite: duration(
    '0s',
    'With other reads than primary: how long after a write of its own a client still reads from the primary.',
  ),
  failover: choice(
    ['automatic', 'none'],
    'What happens when the primary is silent: another copy takes over if a majority agrees, or everybody waits.',
  ),
  failoverAfter: delay('500ms', 'Silence of the primary after which others may take over.'),
  successor: choice(
    ['mostAdvanced', 'any'],
    'Who may take over: only who has no fewer writes than those who agree, or anybody.',
  ),
  fenced: flag(
    true,
    'Whether a primary that a majority does not answer stops serving before another can take over.',
  ),
  oldPrimaryServes: duration(
    '0s',
    'How long a primary that was away goes on as one after another has taken over, until somebody tells it; 0s: it asks before it serves.',
  ),
  heartbeat: delay('50ms', 'How often the primary says that it lives.'),
  copies: count(
    workedOut('3, or all servers', ({ servers }) => Math.min(3, servers)),
    'N: how many servers have each key.',
    [1],
    { needs: 'writes: quorum' },
  ),
  writeCopies: copies(
    'majority',
    'W: how many of them must have a write before its client is told.',
    { needs: 'writes: quorum' },
    ofEachKey,
  ),
  readCopies: copies(
    'majority',
    'R: how many of them must answer a reader; the newest answer counts.',
    { needs: 'writes: quorum' },
    ofEachKey,
  ),
  clock: choice(
    ['hybrid', 'wall', 'asked', 'promised'],
    'What makes a write newer than another: a clock that goes on from all it hears of, the plain clock of the server, or a question to enough copies; promised: these copies also take nothing older from then on (Paxos for each key).',
  ),
  repair: choice(
    ['afterwards', 'never', 'before'],
    'When a reader that has found an old copy brings it up to date: after its answer, never, or before (ABD).',
    { needs: 'writes: quorum' },
  ),
  hintsKept: duration(
    '10s',
    'How long a server keeps a write for a copy that did not answer; 0s not at all.',
    { needs: 'writes: quorum' },
  ),
  retryHints: delay('500ms', 'How often it tries to deliver them.', { needs: 'writes: quorum' }),
  sloppy: flag(
    false,
    'Whether other servers stand in for copies that do not answer (a sloppy quorum).',
  ),
  antiEntropy: duration(
    '500ms',
    'How often a server compares all it has with another one; 0s never.',
    { needs: 'writes: quorum' },
  ),
  deletedKept: duration('0s', 'After which time a copy forgets that a key was deleted; 0s never.', {
    needs: 'writes: quorum',
  }),
  spread: choice(
    ['log', 'gossip'],
    'How regions tell each other: each change in its order, or now and then all they have.',
    { needs: 'writes: regions' },
  ),
  merge: choice(
    ['lastWriter', 'counters'],
    'What becomes of two changes of one key: the later one stays, or what was added (operation add) adds up.',
    { needs: 'writes: regions' },
  ),
  homes: flag(false, 'Whether each key has a region that alone writes it.'),
  causal: flag(
    false,
    'Whether a change waits in each region for what its writer had seen, and readers for what they have seen.',
  ),
  operationTimeout: duration(
    '2s',
    'Time after which a client gives an operation up; the effect of a write is then unknown.',
  ),
  attemptTimeout: delay('200ms', 'Time after which a client that has no answer asks again.'),
  retryBackoff: duration('20ms', 'Pause of a client after a refusal.'),
};

/** Durations in µs. */
export type StoreConfig = ConfigOf<typeof configTable>;

/** Adds the settings of the system that `system:` names. Explicit keys take precedence. */
export function expandSystem(input: ConfigInput): ConfigInput {
  const { system } = input;
  const rules = typeof system === 'string' ? systemNamed(system) : undefined;
  return { ...rules?.config, ...input };
}

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(config: StoreConfig): StoreConfig {
  if (config.heartbeatUs * 3 > config.failoverAfterUs)
    throw new ConfigError(
      'failoverAfter',
      'others take over from a primary whose heartbeats are only late: failoverAfter is less than three times heartbeat',
      'write a longer failoverAfter, or a shorter heartbeat',
    );
  return config;
}

const READ_FIRST = ['cas', 'append', 'add'];

/** Registers that are only read and written need no consensus; what looks first and then writes does (Herlihy 1991). */
export function unfit({ writes, clock }: StoreConfig, operation: string): Unfit | null {
  if (writes !== 'quorum' || clock !== 'asked' || !READ_FIRST.includes(operation)) return null;
  return {
    reason: `copies that are asked for versions can only be read and written: nobody decides between two that ${operation} at once`,
    fix: 'use read, write and delete, or writes: primary',
  };
}
