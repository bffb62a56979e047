// Generates the function that returns a learned client, with its set-up, invariant and checks.

import type { ClientPlan } from '../../../services/discovery/index.ts';
import { Deployment, formatValue, quote } from '../../../services/project/index.ts';
import type { PartCode } from '../simulation-text.ts';
import { ClientPrinter, FIRST_SETUP_NUMBER, toFunction, type FunctionCode } from './client.ts';
import { listCoverageOptions } from './coverage-options.ts';

/** More than the shared items of one part, so that the unique values of two parts differ. */
const SETUP_NUMBERS_PER_PART = 40;

export interface PartStyle {
  readonly name: string;
  /** The number of parts that run before it. */
  readonly index: number;
  /** The project's folder, and the environment file of the service that the clients call. */
  readonly folder: string;
  readonly envFile: string | null;
}

export function generateEmptyPart(name: string): PartCode {
  return { imports: new Map(), lines: [`function ${name}() {`, '  return {};', '}'] };
}

export function generatePart(
  { name, index, folder, envFile }: PartStyle,
  plan: ClientPlan,
  target: string,
): PartCode {
  const needs = new Deployment(folder, [], [], { found: [], guessed: [], skipped: [] });
  const printer = new ClientPrinter(plan, {
    target,
    readVariable: (variable) => needs.readVariable(envFile!, variable),
    indent: '      ',
    firstSetupNumber: FIRST_SETUP_NUMBER - index * SETUP_NUMBERS_PER_PART,
    maxRounds: 8,
    maxPauseMs: 1000,
  });
  const isIdle = plan.steps.length === 0 && plan.hasOwnClient === true;
  const options = [
    ...formatMethod('setup', printer.printSetup(), '    '),
    ...(isIdle ? [] : formatMethod('client', printer.printClient(), '    ')),
    ...formatInvariant(printer),
    ...listCoverageOptions(plan).flatMap(({ key, value, comments }) => [
      ...comments.map((comment) => `    // ${comment}`),
      ...formatValue(value, '    ', `${key}: `, ','),
    ]),
  ];
  const helpers = printer
    .printHelpers(options.join('\n'))
    .flatMap((helper) => ['', ...helper.split('\n').map((line) => `  ${line}`)]);
  return {
    imports: needs.imports,
    lines: [
      '// `init` rewrites this function until you edit it. Then it keeps it, and adds one for new routes.',
      `function ${name}() {`,
      ...needs.declarations.map((line) => `  ${line}`),
      '  return {',
      ...options,
      '  };',
      ...helpers,
      '}',
    ],
  };
}

function formatMethod(name: string, code: FunctionCode | null, indent: string): string[] {
  if (code === null) return [];
  return [`${indent}async ${name}(${code.parameter}) {`, ...code.lines, `${indent}},`];
}

function formatInvariant(printer: ClientPrinter): string[] {
  const indent = '          ';
  const probe = printer.printProbe(indent);
  if (probe === null) return [];
  const check = toFunction([
    ...probe.start,
    ...formatValue(probe.request, indent, 'const response = await ', '.catch(() => null);'),
    ...[
      "assert(response?.status < 500, response ? `status ${response.status}` : 'no response');",
      '// A restart may end a session, but then the request shows nothing about recovery.',
      `const success = responses(${quote(probe.route)}).find(({ status }) => status < 400);`,
      'const isSame = response.succeeded && response.status === success?.status;',
      'if (!isSame) notExercised(`status ${response.status}`);',
    ].map((line) => indent + line),
  ]);
  return [
    '    invariants: {',
    "      'the API works again': {",
    ...formatMethod('eventually', check, '        '),
    "        within: '60s',",
    '      },',
    '    },',
  ];
}
