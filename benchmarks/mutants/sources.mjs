// Selects the implementation of the five protocols. Folders are listed with their exclusions, so
// that a new file is measured by default.
import { globSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

export const SUITES = ['raft', 'redlock', 'zookeeper', '2pc', 'tcc'];
/** The suites of `replication`, which get no mechanical mutants. Older checkouts lack them. */
export const STORE_SUITES = ['sequential', 'causal', 'leaderless'];
/** Protocols without a bundled suite. Their planted bugs run only if they are named. */
export const GENERATED_SUITES = ['three-phase', 'replication'];

const RAFT = 'protocols/consensus/raft';
const LOCKS = 'protocols/locks';
const TRANSACTIONS = 'protocols/transactions';

/** Patterns below `src`, and the suites that test them. The first match applies. */
const SOURCES = [
  [`${RAFT}/service-replica.ts`, ['zookeeper']],
  [`${RAFT}/**`, ['raft']],
  ['protocols/consensus/key-value/{client,reads,state-machine}.ts', ['raft']],
  [`${LOCKS}/redlock/client/**`, ['redlock']],
  ['redis/{node.ts,persistence/**,scripts/scripts.ts,scripts/fair-scripts.ts}', ['redlock']],
  [`${LOCKS}/zookeeper/{client/**,server/**,paths.ts,queue-rules.ts}`, ['zookeeper']],
  [`${LOCKS}/common/resource.ts`, ['redlock', 'zookeeper']],
  [`${TRANSACTIONS}/two-phase/**`, ['2pc']],
  [`${TRANSACTIONS}/tcc/**`, ['tcc']],
  [`${TRANSACTIONS}/common/request-deduplicator.ts`, ['2pc', 'tcc']],
  ['protocols/kit/{stable-log,logged-node}.ts', ['2pc', 'tcc']],
  ['sim/storage/recovery.ts', ['2pc', 'tcc', 'redlock']],
];

const EXCLUDED = [
  // Monitors and planted bugs.
  '**/{bugs,ghost}/**',
  '**/{bugs,ghost,monitor,observer,ledger,cost-meter,assumptions,*invariants,*exemption*}.ts',
  '**/{features,idle-state,heuristic-damage,waits,lock-sets}.ts',
  // Definitions, settings and test drivers.
  '**/{index,campaign,small-runs,*config,membership-steps,planted-logs,operator}.ts',
  'protocols/**/node.ts',
  // Views and texts.
  '**/{view,messages,mark-texts,step-marks}.ts',
];

/** Returns `{ file, content, suites }` for each file, sorted by its path in the checkout. */
export function readSources(checkout) {
  const suitesByFile = new Map();
  for (const [pattern, suites] of SOURCES) {
    const files = globSync(pattern, { cwd: join(checkout, 'src'), exclude: EXCLUDED })
      .filter((file) => file.endsWith('.ts'))
      .map((file) => file.replaceAll(sep, '/'));
    if (files.length === 0)
      throw new Error(`src/${pattern} matches no file in ${checkout}: update sources.mjs`);
    for (const file of files) if (!suitesByFile.has(file)) suitesByFile.set(file, suites);
  }
  return [...suitesByFile.keys()].sort().map((file) => ({
    file: `src/${file}`,
    content: readFileSync(join(checkout, 'src', file), 'utf8'),
    suites: suitesByFile.get(file),
  }));
}

/** Returns the text at a location whose first line has the number `firstLine`. */
export function sliceSource(content, { start, end }, firstLine) {
  const lines = content.split('\n').slice(start.line - firstLine, end.line - firstLine + 1);
  lines.push(lines.pop().slice(0, end.column));
  return lines.join('\n').slice(start.column);
}

export function abbreviate(code) {
  const line = code.replaceAll(/\s+/g, ' ');
  return line.length > 100 ? `${line.slice(0, 97)}...` : line;
}
