import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { CONTRACTS } from '../../src/services/adapters/catalogue.ts';
import { ELECTION_INVARIANTS } from '../../src/services/adapters/lock/election-monitor.ts';
import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { listCheckedLevels } from '../../src/scenario/model/consistency-levels.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { SERVICE_INVARIANTS } from '../../src/services/checks/service-monitor.ts';

const ROOT = new URL('../../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, ROOT), 'utf8');
const lines = read('docs/reference/what-a-pass-means.md').split('\n');
const listNames = (invariants: readonly { name: string }[]): string[] =>
  invariants.map(({ name }) => name);

/** Returns the properties in the column "Checked" of a subject's row that are not in `checked`. */
function listFalseClaims(subject: string, checked: readonly string[]): string[] {
  const row = lines.find((line) => line.startsWith(`| ${subject}`));
  expect(row, `the row of ${subject}`).toBeDefined();
  const claimed = [...row!.split('|')[2]!.matchAll(/`(.+?)`/g)].map(([, name]) => name!);
  expect(claimed).not.toEqual([]);
  return claimed.filter((name) => !checked.includes(name));
}

it.each(readdirSync(new URL('scenarios/core', ROOT)))('%s checks what its row claims', (file) => {
  const suite = compileScenario(read(`scenarios/core/${file}`), file, PROTOCOLS);
  const checked = [...listCheckedLevels(suite), ...listNames(suite.subject.invariants)];
  expect(listFalseClaims(`Suite \`${suite.name}\``, checked)).toEqual([]);
});

it.each([...Object.keys(CONTRACTS), 'maelstrom'])('%s checks what its row claims', (name) => {
  const contract = name === 'maelstrom' ? 'store' : name;
  const node = name === 'maelstrom' && { entry: 'node.js', maelstrom: { workload: 'lin-kv' } };
  const settings = { contract, timeout: '1s', serviceNodes: ['db'], workload: {}, ...node };
  const { consistency = () => ['linearizable'], invariants } =
    CONTRACTS[contract].create(settings).checks;
  const amongPeers = name === 'lock' ? ELECTION_INVARIANTS : [];
  const checked = [...consistency(), ...listNames([...invariants, ...amongPeers])];
  expect(listFalseClaims(`Contract [\`${name}\`]`, checked)).toEqual([]);
});

it('every run of services checks what their row claims', () => {
  const checked = ['no-exceptions', ...listNames(SERVICE_INVARIANTS)];
  expect(listFalseClaims('[Services]', checked)).toEqual([]);
});
