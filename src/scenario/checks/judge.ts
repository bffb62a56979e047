import type { History } from '../../history/history.ts';
import { because, fact, tell, type Fact } from '../../checker/verdict/fact.ts';
import { judgeAgreement } from './judge-agreement.ts';
import { judgeCoverage } from './judge-coverage.ts';
import { judgeHistory } from './judge-history.ts';
import {
  excused,
  judgeExceptions,
  propertyOf,
  type Findings,
  type Judgement,
} from './judgement.ts';
import type { LivenessPhase } from './liveness.ts';
import {
  AS_TOLD,
  BUG_ACTS,
  CHECKERS_AGREE,
  COVERAGE,
  ENDS,
  FAULTS_BITE,
  LINEARIZABLE,
  LIVENESS,
  NO_EXCEPTIONS,
  QUORUM_COMMITS,
} from './property-names.ts';
import { unmeasured } from './requirement-watch.ts';
import { figuresOfRun, figureTableOf } from '../metrics/run-figures.ts';
import type { PropertyResult } from '../run/run-result.ts';
import type { Scenario } from '../scenario.ts';
import { listServiceNotes } from './services/service-notes.ts';
import { formatDuration } from '../spec/units.ts';
import type { World } from '../run/world.ts';

const NOT_ASKED: Judgement = {
  verdict: 'vacuous',
  sentence: 'the scenario declares it, but nothing in this run could show it.',
  procedure: 'none',
};

/** Every property of a finished run: the protocol's invariants, what clients saw, and whether the run proves anything. */
export function judgeRun(
  world: World,
  history: History,
  liveness: LivenessPhase | null,
  truncated: boolean,
): PropertyResult[] {
  const { scenario } = world;
  for (const note of listServiceNotes(world)) world.simulation.limits.note(note);
  const levels = judgeHistory(world, history);
  const linearizable = levels.find(([name]) => name === LINEARIZABLE)?.[1] ?? null;
  const findings: Findings = [
    ...judgeInvariants(world),
    ...levels,
    [CHECKERS_AGREE, judgeAgreement(world.witness(), linearizable)],
    [LIVENESS, judgeLiveness(world, liveness, truncated)],
    [QUORUM_COMMITS, judgeQuorum(world)],
    [ENDS, judgeEnd(world, liveness)],
    [
      NO_EXCEPTIONS,
      judgeExceptions(world.simulation.failures, (node) => world.simulation.nameOf(node)),
    ],
    [FAULTS_BITE, judgeFaults(world)],
    // With a bug, correct code has to run first.
    ...(scenario.bug === null ? [[BUG_ACTS, null] as const] : []),
  ];
  return propertiesOf(scenario, [
    ...findings,
    [COVERAGE, judgeCoverage(world, history, showsViolation(findings))],
    [AS_TOLD, judgeAsTold(world, history)],
  ]);
}

function judgeInvariants(world: World): Findings {
  const { invariants } = world.scenario.protocol;
  return invariants.map(({ name }) => [name, judgeInvariant(world, name)] as const);
}

function showsViolation(findings: Findings): boolean {
  return findings.some((finding) => finding[1]?.verdict === 'violated');
}

function propertiesOf(scenario: Scenario, findings: Findings): PropertyResult[] {
  const properties: PropertyResult[] = [];
  for (const [name, judgement] of findings) {
    const declared = scenario.declared[name];
    // A property that this run does not have is left out, unless the scenario makes a statement about it.
    if (judgement === null && declared === undefined) continue;
    const judged = declaredOf(judgement ?? NOT_ASKED, declared !== undefined);
    properties.push(propertyOf(name, judged, declared));
  }
  return properties;
}

/** What the scenario itself makes a statement about has to be judged, or the run does not show it. */
function declaredOf(judgement: Judgement, declared: boolean): Judgement {
  const { notJudged } = judgement;
  if (!declared || notJudged === undefined) return judgement;
  return {
    verdict: 'vacuous',
    sentence: `the scenario declares it, and it was not judged: ${notJudged}.`,
    procedure: 'none',
  };
}

function judgeInvariant(world: World, name: string): Judgement {
  const violation = world.violations.find((candidate) => candidate.invariant === name);
  if (violation === undefined)
    return excused(world, name) ?? notAsked(world, name) ?? { verdict: 'holds' };
  const { event, timeUs } = violation;
  const {
    anomaly = { kind: name, ...fact`${violation.sentence}` },
    reasons = violation.because.map((line) => fact`${line}`),
  } = violation;
  const seen = because(
    'seen at',
    fact`Seen at event ${event}, ${formatDuration(timeUs)} into the run.`,
  );
  return {
    verdict: 'violated',
    ...tell(anomaly, [...reasons, seen]),
    nodes: violation.nodes.map((node) => world.simulation.nameOf(node)),
    event,
  };
}

function notAsked(world: World, invariant: string): Judgement | null {
  const reason = whyNotAsked(world, invariant);
  return reason === null ? null : { verdict: 'holds', notJudged: reason, procedure: 'not asked' };
}

/** Null when the scenario does not ask for it. */
function judgeQuorum(world: World): Judgement | null {
  if (world.quorumWatch === null) return null;
  const judgement = judgeInvariant(world, QUORUM_COMMITS);
  return {
    sentence: world.quorumWatch.sentence(),
    ...judgement,
    procedure: 'bound during faults',
  };
}

function judgeLiveness(
  world: World,
  liveness: LivenessPhase | null,
  truncated: boolean,
): Judgement | null {
  const { scenario } = world;
  if (liveness === null || world.readers.length === 0) return null;
  if (liveness.servedAfterUs !== null)
    return { verdict: 'holds', sentence: liveness.sentence(), procedure: 'bound after heal' };
  if (truncated)
    return {
      verdict: 'inconclusive',
      sentence: stoppedSentence(world),
    };
  if (world.historyViolationEvent !== null)
    // A run that ended, as asked, at the violation it declares was never to get there.
    return scenario.declared[LINEARIZABLE] === 'violated'
      ? null
      : { verdict: 'inconclusive', sentence: 'the run stopped at the violation above.' };
  if (world.violations.some(({ invariant }) => scenario.declared[invariant] !== 'violated'))
    return { verdict: 'inconclusive', sentence: 'the run stopped at the violation above.' };
  if (world.excuses.cover(LIVENESS)) return excused(world, LIVENESS);
  return {
    verdict: 'violated',
    ...tell({ kind: LIVENESS, ...fact`${liveness.sentence()}` }, [
      ...world.servers.map((node) => describeServer(world, node)),
      ...boundBasis(liveness.boundUs, scenario),
    ]),
    procedure: 'bound after heal',
  };
}

/** Where the bound comes from, or that it is shorter than what this configuration may need. */
function boundBasis(boundUs: number, { recovery }: Scenario): Fact[] {
  if (recovery === undefined || recovery.basis === '') return [];
  const needed = fact`${formatDuration(recovery.boundUs)}: ${recovery.basis}`;
  if (boundUs < recovery.boundUs)
    return [
      because(
        'bound too short',
        fact`The scenario's bound is short: correct code may need ${needed}.`,
      ),
    ];
  return [because('bound', fact`This configuration needs at most ${needed}.`)];
}

/** Null for a run that came to its end, and when liveness says so already. */
function judgeEnd(world: World, liveness: LivenessPhase | null): Judgement | null {
  const { scenario, simulation } = world;
  if (liveness !== null && world.readers.length > 0) return null;
  if (simulation.trace.events < scenario.maxEvents || world.endedAtViolation) return null;
  return { verdict: 'inconclusive', sentence: stoppedSentence(world), procedure: 'event limit' };
}

/** A limit of events ended the run: it is too small, or some node never goes idle. */
function stoppedSentence({ simulation, scenario }: World): string {
  const { events } = simulation.trace;
  if (events < scenario.maxEvents)
    return `the run was stopped at event ${events}, as asked, before its liveness phase ended.`;
  const reached = `the run was stopped at event ${events}, ${formatDuration(simulation.nowUs)} into its ${formatDuration(scenario.durationUs)} and before its end.`;
  const perSecond = Math.round(events / Math.max(simulation.nowUs / 1_000_000, 1e-6));
  return `${reached} Either some node never goes idle (${perSecond} events for each virtual second: look for a timer of 0, or messages that answer each other for ever), or maxEvents is too small for this scenario: raise it.`;
}

function describeServer(world: World, node: number): Fact {
  return because(
    'state at the end',
    fact`${world.simulation.nameOf(node)} was ${world.describe(node)} at the end.`,
  );
}

/** Null when the scenario names no fault. A run that a violation ended early is not asked. */
function judgeFaults(world: World): Judgement | null {
  if (world.scenario.faults.length === 0) return null;
  const named = new Set(world.scenario.faults.map((fault) => fault.id));
  const asked = world.faults
    .reports()
    .filter(({ id }) => named.has(id) && !world.scenario.mayMiss.has(id));
  if (asked.length === 0) return null;
  if (world.endedAtViolation) return { verdict: 'holds', sentence: 'the run ended at a violation' };
  const idle = asked.filter(({ effect }) => effect === 0);
  if (idle.length === 0) return { verdict: 'holds' };
  return {
    verdict: 'vacuous',
    sentence: `${idle.map(({ id }) => id).join(', ')} had no effect: what this run shows does not depend on ${idle.length === 1 ? 'it' : 'them'}.`,
    because: [
      ...idle.map(({ id, kind, state, targets }) =>
        state === 'waiting'
          ? `${id} (${kind}) never began: its moment or trigger never came.`
          : `${id} (${kind}) on ${targets.join(', ') || 'nobody'} blocked, killed or changed nothing.`,
      ),
      'Move it to where it meets something; if it may go without effect, write `mayMiss: true` in it.',
    ],
  };
}

/** Null when the scenario requires nothing of the kind. A run that ended at a violation is not asked. */
function judgeAsTold(world: World, history: History): Judgement | null {
  if (world.required.idle) return null;
  const { declared } = world.scenario;
  if (world.violations.some(({ invariant }) => declared[invariant] !== 'violated'))
    return { verdict: 'holds', sentence: 'the run ended at a violation' };
  const { required, protocol } = world.scenario;
  const isMeasured = Object.keys(required.figures).length > 0;
  const figures = isMeasured ? figuresOfRun(world, history) : [];
  const [first, ...rest] = [
    ...world.required.unmet(figures),
    ...unmeasured(required, figures, figureTableOf(protocol)),
  ];
  if (first === undefined) return { verdict: 'holds' };
  const [wrong, ...others] = [first, ...rest].map((line) => fact`${line}`);
  return { verdict: 'violated', ...tell({ kind: AS_TOLD, ...wrong! }, others) };
}

/** Why nobody looked whether this invariant holds: the run has no such phase, or the scenario leaves it out; null: it was judged. */
function whyNotAsked(
  { monitor, scenario, core }: Pick<World, 'monitor' | 'scenario' | 'core'>,
  invariant: string,
): string | null {
  const { protocol, livenessUs, idleUs, config } = scenario;
  if (monitor === null) return 'nobody watched the nodes from inside';
  const from = protocol.invariants.find(({ name }) => name === invariant)?.from;
  if (from !== undefined) {
    if (livenessUs === null) return 'it speaks of the time after the heal, and liveness is none';
    if (core !== null) return 'it speaks of a healed cluster, and a part of this one stays broken';
    if (from === 'idle' && idleUs === 0)
      return 'it speaks of a time in which nobody asks for anything: add idle: 5s';
  }
  const all = protocol.unasked?.(config, monitor) ?? [];
  return all.find(({ property }) => property === invariant)?.reason ?? null;
}
