import {
  describeBounds,
  type ExploredViolation,
  type ExploreProgress,
  type ScenarioNotes,
  type SmallWorld,
} from '../../search/index.ts';
import type { RunOutcome } from '../../scenario/index.ts';
import { formatCount, paint, getVerdictSign, wrapMessage, type Style } from '../text/format.ts';
import { selectScenario } from '../reproduce.ts';
import { formatCommand } from '../replay-command.ts';
import { displayName } from '../../util/index.ts';

/** The result of a finished exploration. */
export interface ExplorationReport {
  readonly world: SmallWorld;
  readonly end: 'covered' | 'violated' | 'states' | 'time' | 'interrupted';
  readonly reached: ExploreProgress;
  readonly elapsedMs: number;
  /** The scenario file that was written for each violation. */
  readonly files: readonly string[];
  /** The command that writes the files again, if they are not in a place that the user chose. */
  readonly command?: string | undefined;
}

const WIDTH = 100;

/** A violation counts however the search ended, and a search without a step checked nothing. */
export function getExplorationOutcome({ end, reached }: ExplorationReport): RunOutcome {
  if (reached.violations.length > 0) return 'failed';
  return end === 'covered' && reached.transitions > 0 ? 'passed' : 'inconclusive';
}

/** Formats the states visited, the violations found, and whether the search was exhaustive. */
export function formatExploration(report: ExplorationReport, style: Style): string[] {
  const { world, reached, files } = report;
  const { document } = world.subject;
  const { servers, clients } = world.exploration.scenario;
  const bug = document.bug === undefined ? '' : `, bug ${[document.bug].flat().join(' + ')}`;
  const lines = [
    `${document.name}${bug}: ${formatCount(servers.length, 'server')}, ${formatCount(clients.length, 'client')}, within ${describeBounds(world.exploration.bounds)}`,
    '',
  ];
  for (const [index, violation] of reached.violations.entries())
    lines.push(...formatViolation(violation, files[index]!, report, style), '');
  lines.push(
    `  ${formatCount(reached.states, 'distinct state')}, ${formatCount(reached.transitions, 'step')}, longest path ${formatCount(reached.depth, 'step')}`,
    ...formatCutoffs(reached).map((line) => `  ${line}`),
    `  ${rate(report)} steps/s; ${formatReplayRatio(reached)} steps replayed per new step to restore states`,
    '',
    formatConclusion(report, style),
  );
  return lines;
}

function formatViolation(
  violation: ExploredViolation,
  file: string,
  { world, command }: ExplorationReport,
  style: Style,
): string[] {
  const { property, sentence, path } = violation;
  const { name, protocol } = world.subject.document;
  const run = `${formatCommand('run', selectScenario(name, file, protocol))} -v`;
  return [
    paint(
      style,
      'red',
      `${getVerdictSign(style, 'violated')} ${displayName(property)} violated in ${formatCount(path.length, 'step')}`,
    ),
    ...wrapMessage(sentence, WIDTH - 2).map((line) => `  ${line}`),
    `  Written to  ${file}`,
    ...(command === undefined
      ? [`  Reproduce   ${run}`]
      : [`  Reproduce   ${command}`, `  Inspect     ${run}`]),
  ];
}

function formatCutoffs({ ends, cutByDepth, cutByMessages, frontier }: ExploreProgress): string[] {
  return [
    `${formatCount(ends, 'terminal state')} (no further step is possible within the bounds)`,
    ...(cutByDepth > 0
      ? [`${formatCount(cutByDepth, 'state')} not expanded: depth limit reached`]
      : []),
    ...(cutByMessages > 0
      ? [`${formatCount(cutByMessages, 'state')} not expanded: too many messages in flight`]
      : []),
    ...(frontier > 0 ? [`${formatCount(frontier, 'state')} not expanded yet`] : []),
  ];
}

function formatConclusion({ end, reached }: ExplorationReport, style: Style): string {
  const found = reached.violations.length;
  if (reached.transitions === 0 && end === 'covered')
    return 'nothing was checked: these bounds allow no step. Widen --bounds';
  switch (end) {
    case 'covered':
      return `${paint(style, 'green', getVerdictSign(style, 'holds'))} covered: every state within these bounds was visited, and no property is violated${formatCollisionRisk(reached)}`;
    case 'violated':
      return reached.frontier === 0
        ? `covered: every state within these bounds was visited; ${found} ${found === 1 ? 'property is' : 'properties are'} violated`
        : 'stopped at the first violation; use --all to continue';
    case 'states':
      return 'not covered: reached the --states limit';
    case 'time':
      return 'not covered: reached the --time limit';
    case 'interrupted':
      return 'interrupted: the results above are partial';
  }
}

/** States are compared by hash, so a collision could have hidden a state. */
function formatCollisionRisk({ states }: ExploreProgress): string {
  return ` (probability of a state hash collision: below ${collisionBound(states)})`;
}

/**
 * Returns the birthday bound on the probability that any two of `states` 53-bit hashes are equal.
 */
function collisionBound(states: number): string {
  const bound = (states * states) / 2 / 2 ** 53;
  return bound === 0 ? '1e-15' : bound.toExponential(0);
}

function rate({ reached, elapsedMs }: ExplorationReport): number {
  return Math.round((reached.transitions * 1_000) / Math.max(1, elapsedMs));
}

function formatReplayRatio({ replayed, transitions }: ExploreProgress): string {
  return (replayed / Math.max(1, transitions)).toFixed(1);
}

export function serializeExploration(report: ExplorationReport): Record<string, unknown> {
  const { world, end, reached, elapsedMs, files } = report;
  const { violations, ...counts } = reached;
  return {
    scenario: world.subject.document.name,
    bug: world.subject.document.bug ?? null,
    servers: world.exploration.scenario.servers.length,
    clients: world.exploration.scenario.clients.length,
    bounds: world.exploration.bounds,
    outcome: getExplorationOutcome(report),
    end,
    covered: reached.frontier === 0 && (end === 'covered' || end === 'violated'),
    ...counts,
    stepsPerSecond: rate(report),
    elapsedMs: Math.round(elapsedMs),
    violations: violations.map(({ property, sentence, path }, index) => ({
      property,
      sentence,
      steps: path.length,
      file: files[index]!,
    })),
  };
}

/** Returns the header comments for the scenario file that reproduces a violation. */
export function createViolationNotes(violation: ExploredViolation, bounds: string): ScenarioNotes {
  return {
    head: [
      `Violates ${displayName(violation.property)} in ${violation.path.length} steps.`,
      ...wrapMessage(violation.sentence, WIDTH),
      `Found by exploring every order of steps within ${bounds}.`,
      'Steps are 20us apart. Messages that are not listed stay in flight, and only the listed timers fire.',
    ],
  };
}
