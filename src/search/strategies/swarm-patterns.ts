// Patterns of faults that random ones rarely form: under constant load a candidate that was cut off
// is always behind, and a leader soon repairs logs that have diverged. They speak only of roles and
// timeouts, so they serve built-in protocols and adapters alike.

import type { FaultEntry } from '../../scenario/index.ts';
import type { NemesisKind, RandomStream } from '../../sim/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';

/** The roles and timeouts of the system, for a pattern. */
export interface Cast {
  readonly servers: readonly string[];
  readonly clients: readonly string[];
  readonly timeoutMs: number;
  readonly durationMs: number;
  /** The mark of a new leader, if the servers emit one. */
  readonly mark: string | undefined;
  /** The timer that starts an election, if it has a name. */
  readonly timer: string | undefined;
  /** Whether the scenario asks for this random fault, and the system tolerates it. */
  allows(kind: NemesisKind): boolean;
}

/** A fault of a pattern, before it gets its id. */
type Draft = Omit<FaultEntry, 'id' | 'mayMiss'>;

/** The faults of a run, and the settings that go with them. */
interface PatternRun {
  readonly faults: readonly Draft[];
  /** The longest pause of a client between operations. */
  readonly thinkMs: number;
  readonly disk?: ScenarioDocument['disk'];
}

export interface Pattern {
  /** The start of the ids of its faults. */
  readonly name: string;
  /** The sizes to draw from, unless the scenario fixes its own. */
  readonly sizes: readonly number[];
  fits(cast: Cast): boolean;
  draw(cast: Cast, stream: RandomStream): PatternRun;
}

const MAX_ELECTIONS = 30;
const MIN_RETURN_TIMEOUTS = 3;

const ms = (value: number): string => `${Math.round(value)}ms`;
const drawMs = (stream: RandomStream, minMs: number, maxMs: number): number =>
  stream.between(Math.ceil(minMs), Math.ceil(Math.max(minMs, maxMs)));
const hasPeers = ({ servers }: Cast): boolean => servers.length >= 3;
const mayDepose = (cast: Cast): boolean => hasPeers(cast) && cast.allows('isolate-leader');
const mayCrashAll = (cast: Cast): boolean =>
  cast.allows('power-loss-all') || cast.allows('kill-minority');

function listTimesMs({ durationMs }: Cast, drawGapMs: () => number): number[] {
  const times: number[] = [];
  for (let at = drawGapMs(); at < durationMs && times.length < MAX_ELECTIONS; at += drawGapMs())
    times.push(at);
  return times;
}

/** Returns a start for each election that fits into the run: its mark, or else a likely time. */
function listElections(cast: Cast, stream: RandomStream): Pick<Draft, 'at' | 'when'>[] {
  const { mark, timeoutMs } = cast;
  const times = listTimesMs(cast, () => drawMs(stream, timeoutMs * 0.75, timeoutMs * 1.5));
  return times.map((at, index) =>
    mark === undefined ? { at: ms(at) } : { when: { mark, nth: index + 1 } },
  );
}

function crashAll(cast: Cast, stream: RandomStream): Draft {
  const kind = cast.allows('power-loss-all') ? 'power-loss' : 'kill';
  return { kind, target: 'servers', for: ms(drawMs(stream, 1, cast.timeoutMs / 30)) };
}

/** Makes it likely that this server wins the next election. Without a timer, its rivals restart. */
function favour({ servers, timer, timeoutMs }: Cast, server: string, atMs: number): Draft {
  const rivals = servers.filter((one) => one !== server);
  return timer === undefined
    ? { at: ms(atMs), for: ms(timeoutMs / 2), kind: 'kill', target: rivals }
    : { at: ms(atMs), kind: 'fire-timer', target: server, timer };
}

/**
 * Isolates a busy leader, and stops its successor soon after the election. The first is left with
 * a longer log and the others with a later term, which must not deadlock a bare majority
 * (hashicorp/raft#94). Both faults last until the heal.
 */
const DOUBLE_FAILOVER: Pattern = {
  name: 'failover',
  sizes: [3],
  fits: (cast) => mayDepose(cast) && cast.mark !== undefined,
  draw(cast, stream) {
    const { mark, timeoutMs } = cast;
    const strike = (nth: number, kind: Draft['kind'], minMs: number, maxMs: number): Draft => ({
      when: { mark: mark!, nth },
      after: ms(drawMs(stream, minMs, maxMs)),
      kind,
      target: 'leader',
    });
    const second = cast.allows('kill-leader') && stream.chance(500_000) ? 'kill' : 'isolate';
    return {
      thinkMs: timeoutMs / 10,
      faults: [
        strike(1, 'isolate', (timeoutMs * 2) / 3, timeoutMs * 2),
        strike(2, second, 1, timeoutMs / 10),
      ],
    };
  },
};

/**
 * Makes followers campaign against a live leader while the clients are mostly idle. The candidate
 * is then up to date, and its votes race with the next write (sofastack/sofa-jraft#882).
 */
const EARLY_ELECTIONS: Pattern = {
  name: 'election',
  sizes: [3],
  fits: (cast) => hasPeers(cast) && cast.timer !== undefined,
  draw: (cast, stream) => ({
    thinkMs: (cast.timeoutMs * 2) / 3,
    faults: listTimesMs(cast, () =>
      drawMs(stream, cast.timeoutMs / 6, (cast.timeoutMs * 5) / 6),
    ).map((at) => ({ at: ms(at), kind: 'fire-timer', target: 'follower', timer: cast.timer! })),
  }),
};

/**
 * Lets one server lead twice, with a restart in between, while copies of messages arrive late. It
 * is then cut off, and some clients keep using it while the others move on.
 */
const RETURNING_LEADER: Pattern = {
  name: 'again',
  sizes: [3],
  fits: (cast) =>
    hasPeers(cast) &&
    cast.durationMs >= MIN_RETURN_TIMEOUTS * cast.timeoutMs &&
    cast.allows('kill-leader') &&
    cast.allows('isolate-leader'),
  draw(cast, stream) {
    const [leader, ...followers] = stream.shuffle(cast.servers) as [string, ...string[]];
    const far = stream.shuffle(cast.clients);
    const near = far.splice(0, far.length >> 1);
    const quarterMs = cast.durationMs / 4;
    const restartMs = drawMs(stream, quarterMs, 2 * quarterMs);
    const downMs = drawMs(stream, 1, cast.timeoutMs / 15);
    const electedMs = restartMs + (cast.timer === undefined ? 1.5 : 1 / 6) * cast.timeoutMs;
    const at = ms(drawMs(stream, electedMs, restartMs + quarterMs));
    const late: Draft = { at: '1ms', kind: 'late', duplicate: '50%', delay: ['0s', ms(quarterMs)] };
    const groups = [
      [leader, ...near],
      [...followers, ...far],
    ];
    return {
      thinkMs: cast.timeoutMs * stream.pick([1 / 10, 2 / 3]),
      faults: [
        favour(cast, leader, 1),
        { at: ms(restartMs), for: ms(downMs), kind: 'kill', target: leader },
        favour(cast, leader, restartMs + downMs + cast.timeoutMs / 30),
        ...(cast.allows('late-copy') ? [late] : []),
        { at, kind: 'partition', groups },
      ],
    };
  },
};

/**
 * Leaves one server at a time with nothing but old replies, which arrive when it asks again. A
 * leader restarts first, because its requests may then repeat those of its earlier process.
 */
const OLD_REPLIES: Pattern = {
  name: 'old-replies',
  sizes: [3],
  fits: (cast) => hasPeers(cast) && cast.allows('late-reply') && cast.allows('drop'),
  draw(cast, stream) {
    const { timeoutMs, durationMs, servers } = cast;
    const episodes = listTimesMs(cast, () => drawMs(stream, 3 * timeoutMs, 4 * timeoutMs)).flatMap(
      (atMs): Draft[] => {
        const restarts = cast.allows('kill-leader') && stream.chance(667_000);
        const server = restarts && cast.mark !== undefined ? 'leader' : stream.pick(servers);
        const at = ms(atMs);
        // A loss of 100% would also stop the copies, which are already on their way.
        const loss = { at, for: ms(2.5 * timeoutMs), kind: 'messages', drop: '99%' } as const;
        return [
          { ...loss, from: server },
          { ...loss, to: server },
          ...(restarts ? [{ at, for: '1ms', kind: 'kill', target: server } as const] : []),
        ];
      },
    );
    return {
      thinkMs: timeoutMs / 2,
      faults: [
        { at: '0s', kind: 'late', duplicate: '100%', onRequest: true, delay: ms(durationMs) },
        ...episodes,
      ],
    };
  },
};

/**
 * Restarts all servers at each election, while one of them is down for every other one, or two
 * cannot hear each other. That server can then ask for the votes of the same term again.
 */
const ELECTION_BLACKOUTS: Pattern = {
  name: 'vote',
  sizes: [3],
  fits: (cast) => mayDepose(cast) && mayCrashAll(cast),
  draw(cast, stream) {
    const elections = listElections(cast, stream);
    const absences = elections.flatMap(({ at, when }, index): Draft[] => {
      const start = elections[index - 1] ?? { at: '0s' };
      const until = when === undefined ? at! : { when };
      return index % 2 === 0
        ? [{ ...start, until, kind: 'kill', target: stream.pick(cast.servers) }]
        : [];
    });
    const isBridged = cast.allows('bridge') && stream.chance(333_000);
    return {
      thinkMs: cast.timeoutMs,
      disk: { unsynced: 'none' },
      faults: [
        ...(isBridged ? [{ at: '0s', kind: 'bridge' } as const] : absences),
        ...elections.map((start) => ({ ...start, ...crashAll(cast, stream) })),
      ],
    };
  },
};

/**
 * Kills the servers amid their writes, and cuts the power before they write again. Meanwhile they
 * may serve what only the page cache holds.
 */
const UNSYNCED_RECOVERY: Pattern = {
  name: 'recovery',
  sizes: [3],
  fits: (cast) => cast.allows('kill-at-write') && cast.allows('power-loss-at-write'),
  draw(cast, stream) {
    const { timeoutMs } = cast;
    const strike = (atMs: number, kind: Draft['kind'], maxChanges: number): Draft => ({
      at: ms(atMs),
      for: ms(timeoutMs / 2),
      kind,
      target: 'servers',
      nth: stream.between(1, maxChanges),
    });
    return {
      thinkMs: timeoutMs / 3,
      disk: { unsynced: 'none' },
      faults: listTimesMs(cast, () => drawMs(stream, 2 * timeoutMs, 3 * timeoutMs)).flatMap(
        (at) => [
          strike(at - timeoutMs, 'kill-at-write', 6),
          strike(at - timeoutMs / 2 + 1, 'power-loss-at-write', 2),
        ],
      ),
    };
  },
};

/** Splits the servers for several timeouts at a time. In the minority, a copy must not count twice. */
const SPLIT_WITH_COPIES: Pattern = {
  name: 'split',
  sizes: [4, 5, 5],
  fits: (cast) => hasPeers(cast) && cast.allows('halves'),
  draw(cast, stream) {
    const { timeoutMs } = cast;
    const copies: Draft = { at: '0s', kind: 'messages', duplicate: stream.pick(['30%', '100%']) };
    return {
      thinkMs: timeoutMs / 2,
      faults: [
        ...(cast.allows('duplicate') ? [copies] : []),
        ...listTimesMs(cast, () => drawMs(stream, 3 * timeoutMs, 4 * timeoutMs)).map(
          (at): Draft => ({ at: ms(at - 2.5 * timeoutMs), for: ms(3 * timeoutMs), kind: 'halves' }),
        ),
      ],
    };
  },
};

/**
 * Asks a leader in a minority to remove two of the others. If it accepts the second change before
 * the first is committed, both sides have a majority (Ongaro's thesis, section 4.1).
 */
const OVERLAPPING_REMOVALS: Pattern = {
  name: 'removals',
  sizes: [5],
  fits: (cast) => cast.servers.length >= 5 && cast.allows('remove-member') && cast.allows('halves'),
  draw(cast, stream) {
    const { timeoutMs } = cast;
    const episodes = listTimesMs(cast, () => drawMs(stream, 6 * timeoutMs, 7 * timeoutMs));
    return {
      thinkMs: timeoutMs / 3,
      faults: episodes.flatMap((endMs): Draft[] => {
        const [near, ...far] = stream.shuffle(cast.servers) as [string, ...string[]];
        const [at, until] = [ms(endMs - 4 * timeoutMs), ms(endMs)];
        return [
          { at, until, kind: 'partition', groups: [['leader', near], ['rest']] },
          ...far.slice(0, 2).flatMap((target): Draft[] => [
            { at, for: ms(timeoutMs), kind: 'remove-member', target },
            { at: until, kind: 'add-member', target },
          ]),
        ];
      }),
    };
  },
};

export const PATTERNS: readonly Pattern[] = [
  DOUBLE_FAILOVER,
  EARLY_ELECTIONS,
  RETURNING_LEADER,
  OLD_REPLIES,
  ELECTION_BLACKOUTS,
  UNSYNCED_RECOVERY,
  SPLIT_WITH_COPIES,
  OVERLAPPING_REMOVALS,
];

/** Known bugs of the built-in protocols need the last three, so those get twice the runs. */
export const PROTOCOL_PATTERNS: readonly Pattern[] = [
  ...PATTERNS,
  DOUBLE_FAILOVER,
  EARLY_ELECTIONS,
  RETURNING_LEADER,
];
