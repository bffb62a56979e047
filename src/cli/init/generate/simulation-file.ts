// Overview: Generates the simulation that `init` writes for a project. This file prints the options
// that the user edits, `learned-part.ts` and `client.ts` print the requests that discovery has
// planned, and `inspect/code.ts` prints and escapes values.

import {
  Call,
  formatComment,
  formatKey,
  formatValue,
  quote,
  type Deployment,
} from '../../../services/project/index.ts';
import { findTopology } from '../../../services/servers/index.ts';
import { fitFailover, PROTOCOLS, writeDuration } from '../../../scenario/index.ts';
import { compareText, maskSecrets } from '../../../util/index.ts';
import { SimulationText } from '../simulation-text.ts';

const USUAL_DURATION_US = 30_000_000;

/** Returns a simulation that still lacks the function `learnedClient`. */
export function generateSimulation(name: string, deployment: Deployment): string {
  const { imports, options } = formatSystem(name, deployment);
  const lines = [
    '// Written by `splitbrain init`. Edit it, and run `init` again: it keeps your lines.',
    '// See node_modules/splitbrain/docs/guides/projects.md.',
    "import assert from 'node:assert';",
    ...imports,
    'export default simulation({',
    ...options,
    '',
    '  // Each client sends the learned requests in simulated time, while faults are injected.',
    '  // A `setup` and a `client` of your own go here too.',
    '  clients: 2,',
    '  learned: [learnedClient()],',
    '',
    '  // Checked after the faults have ended. Add the rules of your business here.',
    ...formatInvariants(deployment),
    '',
    '  // Each run injects other outages, deploys, broken connections, delays or crashes.',
    "  faults: 'auto',",
    `  duration: '${chooseDuration(deployment)}',`,
    '});',
    '',
  ];
  return SimulationText.sign(lines.join('\n'));
}

/** Returns the lines that precede `simulation()`, and its options that say what runs. */
export function formatSystem(
  name: string,
  deployment: Deployment,
): Record<'imports' | 'options', string[]> {
  const { compose, services, hosts, declarations } = deployment;
  return {
    imports: [...formatImports(deployment), '', ...declarations.flatMap((one) => [one, ''])],
    options: [
      `  name: ${quote(Object.hasOwn(PROTOCOLS, name) ? `${name}-project` : name)},`,
      ...(compose === null ? [] : formatValue(compose, '  ', 'compose: ', ',')),
      ...(services.size === 0 ? [] : ['  services: {', ...formatServices(deployment), '  },']),
      ...(hosts.size === 0 ? [] : formatValue(Object.fromEntries(hosts), '  ', 'hosts: ', ',')),
    ],
  };
}

function chooseDuration({ servers, composeServers }: Deployment): string {
  const timesUs = [...servers].map(
    ([name, server]) => findTopology(server, composeServers.get(name) ?? {})?.failoverUs ?? 0,
  );
  return writeDuration(fitFailover(USUAL_DURATION_US, Math.max(0, ...timesUs)));
}

function formatImports({ services, imports }: Deployment): string[] {
  const calls = [...services.values()].flatMap(({ value }) =>
    value instanceof Call ? [value.callee] : [],
  );
  const all: (readonly [string, ReadonlySet<string>])[] = [
    ...imports,
    ['splitbrain', new Set(['simulation'])],
    ['splitbrain/services', new Set(calls)],
  ];
  return all
    .filter(([, names]) => names.size > 0)
    .map(
      ([module, names]) =>
        `import { ${[...names].sort(compareText).join(', ')} } from '${module}';`,
    );
}

function formatServices({ services }: Deployment): string[] {
  return [...services].flatMap(([name, { value, comment }]) => [
    ...(comment === undefined ? [] : formatComment(maskSecrets(comment), '    ')),
    ...formatValue(value, '    ', `${formatKey(name)}: `, ','),
  ]);
}

function formatInvariants({ servers }: Deployment): string[] {
  const [database] = [...servers].find(([, kind]) => kind === 'postgres' || kind === 'mysql') ?? [];
  if (database === undefined) return ['  invariants: {},'];
  return [
    '  invariants: {',
    "    // 'no balance is negative': async ({ sql }) => {",
    `    //   assert.deepEqual(await sql(${quote(database)}, 'select * from accounts where balance < 0'), []);`,
    '    // },',
    '  },',
  ];
}
