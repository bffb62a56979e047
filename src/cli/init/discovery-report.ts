import {
  describeServices,
  MAX_OPERATIONS,
  type Discovery,
  type OperationResult,
} from '../../discovery/index.ts';
import { formatCount, wrapAfterLabel } from '../../report/index.ts';
import { maskSecrets, visible } from '../../util/index.ts';

const MAX_WIDTH = 100;
const LABELS: Readonly<Record<OperationResult['outcome'], string>> = {
  succeeded: 'ok     ',
  failed: 'FAILED ',
  skipped: 'skipped',
};

/** Returns one line for each operation, and then the summary. A note wraps below its line. */
export function formatDiscovery(
  discovery: Discovery,
  file: string,
  width: number = MAX_WIDTH,
): string[] {
  const { results, problem, exploration } = discovery;
  const wrap = (label: string, text: string): string[] =>
    wrapAfterLabel(label, visible(maskSecrets(text)), Math.min(width, MAX_WIDTH));
  const quoted = quoteProblem(problem ?? '');
  if (results.length === 0)
    return [
      'The project did not start, so the client is untested:',
      ...quoted,
      ...wrap(
        '',
        `Fix that in ${file}, and add your requests. If you fix it in the project, delete ${file} and run \`init\` again.`,
      ),
      '',
    ];
  const lines = results.flatMap(({ name, status, outcome, note }) => {
    const start = `  ${LABELS[outcome]}  ${String(status ?? '-').padEnd(3)}  `;
    return [
      start + visible(name),
      ...(note === '' ? [] : wrap(' '.repeat(start.length + 2), note)),
    ];
  });
  return [
    `Operations of ${exploration.target}:`,
    ...lines,
    '',
    ...summarize(discovery).flatMap((text) => wrap('', text)),
    ...(problem === null ? [] : ["The client's set-up failed on a fresh system:", ...quoted]),
    '',
  ];
}

export function formatJobProblem(problem: string): string[] {
  return [
    'This job failed, so the simulation leaves it out:',
    ...quoteProblem(problem.replace(/^\S+: /, '')),
    '',
  ];
}

function quoteProblem(problem: string): string[] {
  const lines = problem.split('\n').filter((line) => !line.startsWith('Set-up failed with seed'));
  return lines.map((line) => `  ${visible(maskSecrets(line))}`);
}

function summarize({ results, exploration, plan }: Discovery): string[] {
  const { operationCount, routeCount, notes, login, target } = exploration;
  const succeeded = results.filter(({ outcome }) => outcome === 'succeeded');
  const hasWrite = succeeded.some(({ isWrite, isInClient }) => isWrite && isInClient);
  const failing = results.filter(({ status, isInClient }) => isInClient && (status ?? 0) >= 500);
  const { omissions = [], idleChecks = [] } = plan;
  const isUnknown = routeCount === 0 && results.every(({ name }) => name === 'GET /');
  return [
    `${succeeded.length} of ${results.length} operations succeeded, and the client sends ${plan.steps.length}.${login === null ? '' : ` It logs in with ${login}.`}`,
    failing.length > 0 &&
      `The client keeps ${failing.map(({ name }) => name).join(', ')}, so runs fail until that is fixed or listed in \`expectedFailures\`.`,
    omissions.length > 0 &&
      `The client leaves out ${formatCount(omissions.length, 'operation')}: see its comments and \`skippedRoutes\`.`,
    idleChecks.length > 0 &&
      `No request suits ${idleChecks.join(' or ')}, so \`checks\` turns that off.`,
    operationCount > MAX_OPERATIONS &&
      `The API has ${operationCount} operations, and \`init\` tries the first ${MAX_OPERATIONS}. To choose others, pass them with --requests or --openapi.`,
    ...describeServices(exploration, plan),
    ...notes,
    isUnknown
      ? `No route was found, because ${target} uses no supported framework and serves no OpenAPI description. Pass its requests with --requests or --openapi, or add them to \`client\`.`
      : !hasWrite &&
        'No write succeeded, so the client tests little. Add a write before you rely on a pass.',
  ].filter((text) => text !== false);
}
