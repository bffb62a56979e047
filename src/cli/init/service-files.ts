import { basename, extname, relative, sep } from 'node:path';

import { stringify } from 'yaml';

import type { Discovery } from '../../services/discovery/index.ts';
import { slugify } from '../../util/index.ts';
import { ClientPrinter, FIRST_SETUP_NUMBER, type FunctionCode } from './generate/client.ts';
import { listCoverageOptions } from './generate/coverage-options.ts';

/** File names that are too generic to serve as the service's name. */
const GENERIC_NAMES = ['index', 'main', 'app'];

export interface ServiceProject {
  /** The file that `node` runs to start the service. */
  readonly entry: string;
  /** The folder for the scenario file. */
  readonly folder: string;
  /** The folder where `splitbrain` is installed. */
  readonly packageFolder: string;
  /** True if the project's `.js` files are ES modules. */
  readonly modules: boolean;
}

export function chooseServiceName(entry: string): string {
  const file = basename(entry, extname(entry));
  return slugify(GENERIC_NAMES.includes(file) ? 'api' : file) || 'api';
}

export function getClientFile({ entry, modules }: ServiceProject): string {
  return `${chooseServiceName(entry)}.client${modules ? '.js' : '.mjs'}`;
}

/** Generates a scenario and a client for a service. Returns the contents by file name. */
export function generateServiceFiles(
  project: ServiceProject,
  discovery: Discovery,
  succeeded?: string,
): ReadonlyMap<string, string> {
  const { entry, folder, packageFolder } = project;
  const [name, client] = [chooseServiceName(entry), getClientFile(project)];
  const schema = toRelativePath(folder, `${packageFolder}/scenarios/scenario.schema.json`);
  return new Map([
    [
      `${name}.yaml`,
      generateScenario(name, toRelativePath(folder, entry), client, schema, succeeded) +
        generateCoverageOptions(discovery),
    ],
    [client, generateClient(discovery)],
  ]);
}

function toRelativePath(folder: string, file: string): string {
  const path = relative(folder, file).split(sep).join('/');
  return path.startsWith('.') ? path : `./${path}`;
}

function generateScenario(
  name: string,
  entry: string,
  client: string,
  schema: string,
  succeeded: string | undefined,
): string {
  const rule = succeeded === undefined ? '' : `, succeeded: ${JSON.stringify(succeeded)}`;
  return `# yaml-language-server: $schema=${schema}
name: ${name}
services:
  # To give the service a Redis server, add \`cache: redis\` here and pass its address:
  # { entry: ..., env: { REDIS_URL: redis://cache } }
  ${name}: { entry: ${entry}${rule} }
clients: { entry: ./${client}, count: 2 }
# Faults start in the first 2 s and end by 5 s, so that clients can then check the final state.
faults: { profile: auto, until: 2s }
duration: 8s
`;
}

function generateCoverageOptions({ plan }: Discovery): string {
  return listCoverageOptions(plan)
    .flatMap(({ key, value, comments }) => [
      ...comments.map((comment) => `# ${comment}\n`),
      Array.isArray(value)
        ? stringify({ [key]: value })
        : `${key}: ${stringify(value, { collectionStyle: 'flow' })}`,
    ])
    .join('');
}

function generateClient({ plan, exploration: { target } }: Discovery): string {
  const printer = new ClientPrinter(plan, {
    target,
    readVariable: (name) => {
      throw new RangeError(`a single service has no environment file that could define ${name}`);
    },
    indent: '  ',
    firstSetupNumber: FIRST_SETUP_NUMBER,
    maxRounds: 5,
    maxPauseMs: 400,
  });
  const formatFunction = (name: string, code: FunctionCode | null): string[] =>
    code === null
      ? []
      : [`export async function ${name}(${code.parameter}) {`, ...code.lines, '}', ''];
  const functions = [
    ...formatFunction('setup', printer.printSetup()),
    ...formatFunction('client', printer.printClient()),
  ];
  return [
    '// A client of the service, which runs in simulated time. Send the requests that your real clients',
    '// send, and record the responses so that splitbrain can check them for consistency.',
    '// See node_modules/splitbrain/docs/guides/single-service.md.',
    "import assert from 'node:assert';",
    '',
    ...functions,
    `${printer.printHelpers(functions.join('\n')).join('\n\n')}\n`,
  ].join('\n');
}
