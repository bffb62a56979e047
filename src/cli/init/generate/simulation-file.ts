// Overview: Generates the simulation that `init` writes for a project. This file assembles it,
// `client.ts` prints the requests that discovery has planned, and `inspect/code.ts` prints and
// escapes values.

import { HOOK_EXPORT, type ClientPlan } from '../../../discovery/index.ts';
import {
  Call,
  formatComment,
  formatKey,
  formatValue,
  quote,
  type Deployment,
} from '../../../project/index.ts';
import { PROTOCOLS } from '../../../scenario/index.ts';
import { compareText, maskSecrets } from '../../../util/index.ts';
import { ClientPrinter } from './client.ts';
import { listCoverageOptions } from './coverage-options.ts';

export interface SimulatedProject {
  readonly name: string;
  readonly deployment: Deployment;
  /** The environment file of the service that the clients call. */
  readonly envFile: string | null;
}

export function generateSimulation(
  project: SimulatedProject,
  plan: ClientPlan,
  target: string,
): string {
  const { deployment, envFile } = project;
  const printer = new ClientPrinter(plan, {
    target,
    readVariable: (name) => deployment.readVariable(envFile!, name),
    indent: '    ',
    maxRounds: 8,
    maxPauseMs: 1000,
  });
  const setup = printer.printSetup();
  const client = printer.printClient();
  const body = [
    ...(setup === null
      ? []
      : [
          '  // Runs once, when the services are ready and before the faults. Its result is `data`.',
          `  async setup(${setup.parameter}) {`,
          ...setup.lines,
          '  },',
          '',
        ]),
    '  // Each client sends these requests in simulated time, while faults are injected.',
    '  clients: 3,',
    `  async client(${client.parameter}) {`,
    ...client.lines,
    '  },',
    '',
    ...formatInvariants(printer, deployment),
    '',
    '  // Each run injects other outages, deploys, broken connections, delays or crashes.',
    "  faults: 'auto',",
    "  duration: '30s',",
    ...listCoverageOptions(plan).flatMap(({ key, value, comments }) => [
      ...comments.map((comment) => `  // ${comment}`),
      ...formatValue(value, '  ', `${key}: `, ','),
    ]),
  ];
  return formatFile(project, body, printer.printHelpers());
}

/** The services are on the same lines as in the final file, to which messages refer. */
export function generateDraft(project: SimulatedProject): string {
  const body = [
    '  setup() {},',
    `  client: (context) => ${HOOK_EXPORT}.client(context),`,
    "  duration: '60m',",
  ];
  return formatFile(project, body, [`export const ${HOOK_EXPORT} = {};`]);
}

function formatFile(
  { name, deployment }: SimulatedProject,
  body: readonly string[],
  helpers: readonly string[],
): string {
  const { compose, services, hosts } = deployment;
  return [
    '// Written by `splitbrain init`. See node_modules/splitbrain/docs/guides/projects.md.',
    ...formatImports(deployment),
    '',
    ...deployment.declarations.flatMap((lines) => [lines, '']),
    'export default simulation({',
    `  name: ${quote(Object.hasOwn(PROTOCOLS, name) ? `${name}-project` : name)},`,
    ...(compose === null ? [] : formatValue(compose, '  ', 'compose: ', ',')),
    ...(services.size === 0 ? [] : ['  services: {', ...formatServices(deployment), '  },']),
    ...(hosts.size === 0 ? [] : formatValue(Object.fromEntries(hosts), '  ', 'hosts: ', ',')),
    '',
    ...body,
    '});',
    '',
    ...helpers.flatMap((helper) => [helper, '']),
  ].join('\n');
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
  return [
    "import assert from 'node:assert';",
    ...all
      .filter(([, names]) => names.size > 0)
      .map(
        ([module, names]) =>
          `import { ${[...names].sort(compareText).join(', ')} } from '${module}';`,
      ),
  ];
}

function formatServices({ services }: Deployment): string[] {
  return [...services].flatMap(([name, { value, comment }]) => [
    ...(comment === undefined ? [] : formatComment(maskSecrets(comment), '    ')),
    ...formatValue(value, '    ', `${formatKey(name)}: `, ','),
  ]);
}

function formatInvariants(printer: ClientPrinter, deployment: Deployment): string[] {
  const lines = [
    '  // Checked after the faults have ended. Add the rules of your business here.',
    '  invariants: {',
  ];
  const probe = printer.printProbe('        ');
  if (probe !== null)
    lines.push(
      "    'the API works again': {",
      `      async eventually({ http${probe.start.length > 0 ? ', data' : ''}, responses, notExercised }) {`,
      ...probe.start,
      ...formatValue(probe.request, '        ', 'const response = await ', '.catch(() => null);'),
      "        assert(response?.status < 500, response ? `status ${response.status}` : 'no response');",
      '        // A restart may end a session, but then the request shows nothing about recovery.',
      `        const success = responses(${quote(probe.route)}).find(({ status }) => status < 400);`,
      '        if (response.status !== success?.status) notExercised(`status ${response.status}`);',
      '      },',
      "      within: '60s',",
      '    },',
    );
  const [database] =
    [...deployment.servers].find(([, kind]) => kind === 'postgres' || kind === 'mysql') ?? [];
  if (database !== undefined)
    lines.push(
      "    // 'no balance is negative': async ({ sql }) => {",
      `    //   assert.deepEqual(await sql(${quote(database)}, 'select * from accounts where balance < 0'), []);`,
      '    // },',
    );
  return [...lines, '  },'];
}
