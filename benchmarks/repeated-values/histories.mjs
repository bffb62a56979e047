// Generates register histories on five values that violate causal, and so sequential, consistency.

const OPERATIONS = 2000;
const VALUES = 5;
const MAX_LAG = 4;
/** Where a kind restricts who writes a value, it is this one. */
const RARE = VALUES - 1;

const write = (client, key, value) => ({ client, op: 'write', key, value });
const read = (client, key, value) => ({ client, op: 'read', key, value });

/** Client 1 sees a write to k1 that follows the last overwrite of RARE in k0, then reads RARE there. */
const MISSED_CAUSE = [
  write(0, 'k0', RARE),
  write(0, 'k0', 0),
  write(0, 'k1', RARE),
  write(0, 'k1', RARE),
  read(1, 'k1', RARE),
  read(1, 'k0', RARE),
];
const MISSED_OWN_WRITE = [write(0, 'k0', RARE), write(0, 'k0', 0), read(0, 'k0', RARE)];

const allowsChain = ({ client, key, value }, planted) =>
  value !== RARE || (key === 'k0' ? client === 0 && planted === 0 : key !== 'k1');

/**
 * `plant` is spread over the history. `allows` rejects the other writes that could explain it, given
 * the number of operations planted so far. A quiet key has only the planted operations.
 */
export const KINDS = {
  'one quiet key': {
    plant: [...[1, 2, 1].map((v) => write(0, 'y', v)), ...[2, 1, 2].map((v) => read(1, 'y', v))],
    allows: () => true,
  },
  'two quiet keys': {
    plant: [write(0, 'y', RARE), ...MISSED_CAUSE].map((row) => ({
      ...row,
      key: row.key === 'k1' ? 'z' : 'y',
    })),
    allows: () => true,
  },
  'one busy key, one writer': {
    plant: MISSED_OWN_WRITE,
    allows: ({ client, key, value }, planted) =>
      key !== 'k0' || (client === 0 && (value !== RARE || planted !== 2)),
  },
  'two busy keys, one writer': {
    plant: MISSED_CAUSE,
    allows: (row, planted) =>
      allowsChain(row, planted) && (row.client === 0 || !['k0', 'k1'].includes(row.key)),
  },
  'one busy key, all write': {
    plant: MISSED_OWN_WRITE,
    allows: ({ client, key, value }, planted) =>
      key !== 'k0' || value !== RARE || (client === 0 && planted !== 2),
  },
  'two busy keys, all write': { plant: MISSED_CAUSE, allows: allowsChain },
};

/** Returns JSON Lines. Apart from the planted operations, reads lag but are sequentially consistent. */
export function generateHistory(seed, { plant, allows }) {
  let state = (seed * 2654435761) % 2147483647;
  const below = (n) => (state = (state * 48271) % 2147483647) % n;
  const [clients, keys] = [3 + below(6), 2 + below(5)];
  const places = plant.map(() => below(OPERATIONS - plant.length)).sort((a, b) => a - b);
  const log = [];
  const seen = Array.from({ length: clients }, () => 0);
  const rows = [];
  let planted = 0;
  const add = (row) => {
    rows.push(row);
    if (row.op === 'write') seen[row.client] = log.push(row);
  };
  while (rows.length < OPERATIONS) {
    const [client, key] = [below(clients), `k${below(keys)}`];
    if (rows.length >= places[planted]) add(plant[planted++]);
    else if (below(2) === 0) {
      const row = write(client, key, below(VALUES));
      if (allows(row, planted)) add(row);
    } else {
      seen[client] = Math.max(seen[client], log.length - below(MAX_LAG));
      const last = log.findLast((row, at) => at < seen[client] && row.key === key);
      add(read(client, key, last?.value ?? null));
    }
  }
  return rows.map((row, n) => JSON.stringify({ ...row, start: 2 * n, end: 2 * n + 1 })).join('\n');
}
