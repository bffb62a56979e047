// Overview: Reads the words that newcomers write as the standard ones. synonyms.ts has the table,
// and the respell-*.ts files apply it to a `Draft`, which remembers where the user wrote each value.
// A word is replaced only where it would otherwise be an error. The compiler, the searches and
// stored files see only standard words.

/** Maps a standard word to its synonyms, separated by spaces. */
export type Synonyms = Readonly<Record<string, string>>;

/**
 * A synonym applies only where its standard word is valid, so one synonym may appear in several
 * rows: `type` means `protocol` at the top level and `kind` in a fault.
 */
export const SYNONYMS = {
  protocols: {
    commit: '2pc xa two-phase two-phase-commit',
    'three-phase': '3pc three-phase-commit',
    'multi-paxos': 'paxos',
    zookeeper: 'zk zk-lock zookeeper-lock curator',
    redlock: 'redis-lock redisson',
    etcd: 'etcd-lock',
    tcc: 'try-confirm-cancel',
    saga: 'sagas',
    messaging: 'queue mq message-queue reliable-messaging transactional-message rocketmq',
    notification: 'best-effort best-effort-notification',
    tiers: 'cache caching cache-aside',
    replication: 'primary-backup primary-replica master-slave',
  },
  keys: {
    claim: 'description summary',
    protocol: 'type algorithm',
    topology: 'cluster',
    servers: 'nodes replicas members',
    config: 'options settings params parameters',
    duration: 'time run-for',
    faults: 'failures',
    script: 'steps operations ops',
    require: 'requires requirements expect expected',
    properties: 'invariants',
    loss: 'drop drop-rate loss-rate packet-loss',
    latency: 'delay',
    duplicate: 'duplicates duplication',
    operations: 'ops',
    keys: 'accounts locks',
    think: 'think-time',
    id: 'name',
    kind: 'type action',
    at: 'start time',
    for: 'duration',
    until: 'end',
    when: 'on trigger',
    target: 'node nodes server targets',
    groups: 'between sides',
    drop: 'loss',
    delay: 'latency',
    types: 'message messages message-type message-types',
    by: 'offset skew amount',
    do: 'op operation action f',
    times: 'count',
    atLeast: 'min',
    atMost: 'max',
  },
  values: {
    holds: 'true hold ok pass passes satisfied',
    violated: 'violate violation fail fails broken',
    default: 'random',
    started: 'start',
    ended: 'end',
    completed: 'complete done',
    delivered: 'received',
  },
  faults: {
    kill: 'crash down restart reboot kill-node crash-node node-crash sigkill',
    pause: 'freeze hang suspend stall gc gc-pause process-pause sigstop',
    stop: 'shutdown sigterm',
    isolate: 'isolation disconnect cut cut-off',
    partition: 'split netsplit network-partition',
    messages:
      'drop loss packet-loss message-loss drop-message drop-messages delay latency slow-network network-delay delay-message delay-messages duplicate reorder corrupt',
    'power-loss': 'power-off power-failure',
    'disk-loss': 'wipe wipe-disk',
    'clock-step': 'clock-jump clock-skew',
    flapping: 'flap',
  },
  targets: {
    holder: 'lock-holder owner lock-owner lease-holder',
    coordinator: 'orchestrator tm tc transaction-manager',
    participant: 'rm',
    participants: 'rms',
    primary: 'master',
    leader: 'primary master',
    follower: 'replica secondary backup',
    followers: 'replicas secondaries backups',
    resource: 'store storage',
    broker: 'queue mq',
    cache: 'redis',
    database: 'db',
    rest: 'others',
    'random 1': 'random any one',
    'random 1 client': 'client random-client',
  },
  operations: {
    read: 'get reads',
    write: 'put set update writes',
    cas: 'compare-and-set compare-and-swap',
    delete: 'del remove',
    increment: 'lock acquire incr write update critical-section',
    transfer: 'transaction tx txn commit write saga send publish produce enqueue',
    change: 'notify',
  },
  properties: {
    linearizable: 'linearizability linearisable linearisability',
    'mutual-exclusion-belief': 'mutual-exclusion mutex',
    'no-lost-update': 'no-lost-updates',
    'election-safety': 'one-leader single-leader no-split-brain',
    agreement: 'atomicity atomic',
    'one-outcome': 'atomicity atomic',
    idempotence: 'idempotent idempotency',
    'effectively-once': 'exactly-once',
    'effect-once': 'exactly-once',
  },
  marks: {
    leader: 'elected leader-elected',
    acquired: 'acquire lock locked granted lock-acquired',
    released: 'release unlock unlocked lock-released',
    prepared: 'prepare voted',
    decided: 'decide decision',
    trying: 'try',
    compensating: 'compensate compensation',
  },
  messages: {
    RequestVote: 'vote-request',
    Prepare: 'can-commit vote-request',
    Decision: 'commit do-commit',
    Compensate: 'compensation',
  },
  config: {
    ttl: 'lease lease-ttl lease-time lock-ttl expiry',
    hold: 'hold-time',
    fence: 'fencing fencing-token fencing-tokens',
    heartbeat: 'heartbeat-interval',
    sessionTimeout: 'session',
    asks: 'calls',
  },
} as const satisfies Readonly<Record<string, Synonyms>>;

const HEALS =
  'no open fault above matches this entry: remove it, and add `until` or `for` to the fault that should end';

/** The fix for words that have several possible meanings, or need more than a new spelling. */
export const ADVICE = {
  protocols: {
    'lock locks distributed-lock mutex': 'choose redlock, zookeeper or etcd',
    redis: 'choose redlock for locks, cache for a cache, or replication for a replicated store',
    'transaction transactions seata': 'choose 2pc, 3pc, tcc, saga or percolator',
    'consensus kv': 'choose raft or multi-paxos',
    zab: 'write zookeeper, whose servers use Raft instead of ZAB',
    outbox: 'write messaging, with config: { mode: outbox }',
    'quorum dynamo leaderless':
      'write replication, and see its config in `splitbrain list --protocols replication`',
    'kafka postgres mongodb':
      'write messaging or replication for a model, or use `services:` to run your own code against this server',
    'load sharding breaker circuit-breaker rate-limit':
      'write tiers, and see its config in `splitbrain list --protocols tiers`',
  },
  keys: {
    'metrics events outcomes states': 'move it under `require`',
    'read-ratio write-ratio': 'write the weights, as in mix: { read: 9, write: 1 }',
    'heal heal-at heal-after recover recover-after restart restart-after':
      'write `for` with a duration, or `until` with a time; the fault then ends, and a killed node restarts',
    jitter: 'write the latency as a range, as in latency: [1ms, 10ms]',
  },
  faults: {
    'heal recover resume reconnect restore start': HEALS,
    'restart reboot': `${HEALS}; to restart another node, add \`for\` here`,
    'slow slowdown': 'choose delay (messages), slow-disk or pause',
    'clock drift skew': 'choose clock-step (a jump) or clock-drift (a wrong rate)',
    'disk disk-failure': 'choose disk-loss, failed-sync, slow-disk or stalled-disk',
    'network network-failure': 'choose partition, isolate, drop or delay',
    'expire expire-session session-expiry expire-lease':
      'isolate or pause the holder for longer than its session timeout or TTL',
  },
  /** These steps are part of another operation. */
  operations: {
    'release unlock': 'increment acquires the lock and releases it',
    'consume dequeue receive ack': 'the consumers take the messages of each transfer by themselves',
  },
} as const satisfies Readonly<Record<string, Synonyms>>;

/** Removes the differences between `okDuringFaults`, `ok-during-faults` and `OK_DURING_FAULTS`. */
export function foldSpelling(word: string): string {
  return word.toLowerCase().replaceAll(/[-_ ]/g, '');
}

/** Returns the known word that `word` stands for, or undefined if there is none. */
export function findStandardWord(
  word: string,
  known: readonly string[],
  synonyms: Synonyms = {},
): string | undefined {
  if (known.includes(word)) return word;
  const folded = foldSpelling(word);
  return (
    known.find((one) => foldSpelling(one) === folded) ??
    Object.keys(synonyms).find((one) => known.includes(one) && isListed(word, synonyms[one]!))
  );
}

export function findAdvice(word: string, advice: Synonyms): string | undefined {
  return Object.entries(advice).find(([words]) => isListed(word, words))?.[1];
}

/** Returns whether a word, in any spelling, is among the space-separated `words`. */
export function isListed(word: string, words: string): boolean {
  return words.split(' ').map(foldSpelling).includes(foldSpelling(word));
}
