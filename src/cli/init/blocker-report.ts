// Says what blocks `init`, with the evidence and the lines that the user can add.

import {
  explainFailure,
  listEvidence,
  type Attempt,
  type Blocker,
  type Discovery,
} from '../../services/discovery/index.ts';
import { formatKey, formatValue, quote } from '../../services/project/index.ts';
import { wrapAfterLabel } from '../../report/index.ts';
import { maskSecrets, visible } from '../../util/index.ts';
import { createRequest, EXAMPLE_SCOPE } from './generate/requests.ts';

/** The file that the advice refers to. */
export interface EditedFile {
  readonly name: string;
  /** The file with `setup` and `client`, if `name` is the YAML scenario of a single service. */
  readonly clientFile?: string;
}

interface Advice {
  readonly heading: string;
  readonly evidence: readonly string[];
  readonly fix: string;
  readonly code: readonly string[];
}

/** A fault can fail any request, and an uncaught error would fail the run. */
const CATCH = '.catch(() => null);';
const RECORD =
  'Or save a session in the browser as a HAR file with its cookies, and pass it with --requests.';

export function formatBlocker(discovery: Discovery, file: EditedFile, width: number): string[] {
  const blocker = discovery.blocker!;
  const isAboutService = blocker.kind === 'start' || blocker.kind === 'unsupported';
  const clientFile = isAboutService ? undefined : file.clientFile;
  const { heading, evidence, fix, code } = advise(blocker, discovery, clientFile ?? file.name);
  const lines = clientFile === undefined ? code : code.map(toExport);
  const clean = (text: string): string => visible(maskSecrets(text));
  return [
    `Blocked: ${heading}`,
    ...evidence.map((line) => `  ${clean(line)}`),
    '',
    ...wrapAfterLabel('', clean(fix), width),
    ...(lines.length > 0 ? ['', ...lines.map((line) => `  ${clean(line)}`)] : []),
    '',
  ];
}

/** Turns a line of a method into that of an exported function. */
function toExport(line: string): string {
  return line.replace(/^async /, 'export async function ').replace(/^\},$/, '}');
}

function advise(blocker: Blocker, discovery: Discovery, file: string): Advice {
  const { target, given, hasSession, setupRequests } = discovery.exploration;
  if (blocker.kind === 'routes')
    return {
      heading: 'no route was found.',
      evidence: [`${target} uses no supported framework and serves no OpenAPI description.`],
      fix: `Pass its requests with --requests or --openapi, or send them in ${file}:`,
      code: formatClient([
        `await http.post(${quote(target)}, '/items', { name: 'first' })${CATCH}`,
      ]),
    };
  if ('problem' in blocker) return adviseOnProblem(blocker, target, file);
  const { kind, attempt } = blocker;
  const evidence = [
    ...setupRequests
      .filter(({ status }) => (status ?? 0) >= 400)
      .map(({ name, status }) => `setup     ${name} responded ${status}`),
    ...listEvidence(attempt),
  ];
  const printRequest = (http: string, before: string): string[] =>
    formatValue(createRequest(http, target, attempt.template, EXAMPLE_SCOPE), '', before, CATCH);
  if (kind === 'write')
    return {
      heading: 'no write succeeded.',
      evidence,
      fix: `${explainFailure(attempt, discovery.situation)} A value that \`setup\` returns fills the fields of its name, as in \`return { couponCode: 'A1' }\`. Or send a correct request in ${file}:`,
      code: formatClient(
        printRequest(hasSession || given !== null ? 'http.with(data.auth)' : 'http', 'await '),
        hasSession || given !== null,
      ),
    };
  const login = discovery.exploration.entrances.at(-1);
  const sessions = [
    ...(given !== null || (hasSession && discovery.exploration.login === null) ? ['`setup`'] : []),
    ...(discovery.exploration.login === null ? [] : [discovery.exploration.login]),
  ];
  const refusal = `${target} refuses the session of ${sessions.join(' and that of ')}`;
  if (kind === 'credentials')
    return {
      heading:
        sessions.length > 0
          ? `${refusal}.`
          : `${target} needs credentials, and no login was found.`,
      evidence,
      fix: `Return the headers and cookies that it needs from \`setup\` in ${file}. ${RECORD}`,
      code: formatSetup([
        `// Get them from a request, or store a key: await sql('db', 'insert into ...');`,
        `return { auth: { headers: { ${formatKey(guessHeader(attempt))}: '...' }, cookies: {} } };`,
      ]),
    };
  const entrance = kind === 'login' || login === undefined ? attempt : login;
  const call = createRequest('http', target, entrance.template, EXAMPLE_SCOPE);
  return {
    heading: `${sessions.length > 0 ? `${refusal}, and ` : ''}the ${kind} failed.`,
    evidence,
    fix: `Log in with \`setup\` in ${file}, and return the session as \`auth\`. ${RECORD}`,
    code: formatSetup([
      `// If no user exists, add one first: with a request, a job, or await sql('db', 'insert ...');`,
      ...formatValue(call, '', 'const { body, cookies } = await ', ';'),
      'return { auth: { cookies, headers: { authorization: `Bearer ${body.token}` } } };',
    ]),
  };
}

function adviseOnProblem(
  { kind, problem }: Extract<Blocker, { problem: string }>,
  service: string,
  file: string,
): Advice {
  const evidence = problem.split('\n');
  if (kind === 'unsupported')
    return {
      heading: 'the project uses a feature that is not simulated.',
      evidence,
      fix: `If a variable turns the feature off, set it under the service's \`env\` in ${file}. Otherwise write a \`client\` there that avoids it, and use \`splitbrain run\` instead of \`init\`.`,
      code: [],
    };
  if (kind === 'start')
    return {
      heading: 'the project did not start.',
      evidence,
      fix: `Fix that in the project, or set the options of the service in ${file}. If it already has \`services\`, change the entry there:`,
      code: [
        'services: {',
        `  ${formatKey(service || 'api')}: { command: 'node server.js', env: { NAME: 'value' } },`,
        '},',
      ],
    };
  return kind === 'setup'
    ? { heading: '`setup` failed.', evidence, fix: `Correct it in ${file}.`, code: [] }
    : {
        heading: "the learned client's set-up failed on a fresh system.",
        evidence,
        fix: `Correct it in ${file}, or do that step in your own \`setup\`.`,
        code: [],
      };
}

/** @guess Chooses the name in an example. */
function guessHeader({ outcome }: Attempt): string {
  const names = outcome.reads.flatMap(({ place, path }) => (place === 'header' ? path : []));
  return String(names.findLast((name) => name !== 'cookie') ?? 'authorization');
}

function formatSetup(statements: readonly string[]): string[] {
  return ['async setup({ http, sql }) {', ...statements.map((line) => `  ${line}`), '},'];
}

function formatClient(statements: readonly string[], usesData = false): string[] {
  const start = `async client({ http${usesData ? ', data' : ''} }) {`;
  return [start, ...statements.map((line) => `  ${line}`), '},'];
}
