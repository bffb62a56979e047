import { because, fact, renderViolation } from '../../checker/index.ts';
import {
  cutShort,
  skip,
  type CheckResult,
  type Findings,
} from '../../scenario/checks/check-result.ts';
import { locateAssertion } from '../../scenario/checks/failed-assertion.ts';
import { STACK_FRAME, type FailurePlace } from '../../scenario/run/run-result.ts';
import type { World } from '../../scenario/run/world.ts';
import { formatDuration } from '../../scenario/spec/units.ts';
import type { Check } from './parse-checks.ts';
import { findInvariantRun, type Outcome } from './run-state.ts';
import { PROCEDURES } from '../../scenario/run/service-results.ts';
import { parseFramePlace } from '../../util/index.ts';
import { findSkipReason } from '../../scenario/checks/check-run.ts';

/** Returns one result for each of the user's invariants. */
export function checkUserInvariants(world: World): Findings {
  const { checks = [], outcomes } = findInvariantRun(world.simulation) ?? {};
  const unloaded = world.scenario.subject.invariants.filter(
    ({ name, isAsync }) => isAsync === true && checks.every((check) => check.name !== name),
  );
  return [
    ...checks.map((check) => {
      const outcome = outcomes!.get(check.name);
      const result =
        outcome === undefined ? explainMissing(world, check.name) : toResult(check, outcome);
      return [check.name, { procedure: PROCEDURES[check.kind], ...result }] as const;
    }),
    ...unloaded.map(({ name }) => [name, explainMissing(world, name)] as const),
  ];
}

function explainMissing(world: World, name: string): CheckResult {
  const { monitor, isStoppedByViolation, simulation, scenario } = world;
  if (monitor === null) return skip('invariant checks were turned off');
  const notJudged = findSkipReason(world, name);
  if (notJudged !== null) return { verdict: 'holds', notJudged };
  if (isStoppedByViolation) return cutShort();
  const reason =
    simulation.trace.events >= scenario.maxEvents
      ? 'reached its event limit before this invariant was decided. Increase `maxEvents`'
      : 'ended before this invariant was decided';
  return { verdict: 'inconclusive', sentence: `the run ${reason}.` };
}

function toResult({ name, kind, withinUs }: Check, outcome: Outcome): CheckResult {
  const { result, message, details, frames, site = '', event, compared, lastRead } = outcome;
  const line = findPlace(frames);
  const place = line === null ? '' : `${line}: `;
  if (result === 'error')
    return {
      verdict: 'inconclusive',
      sentence: `${place}the invariant could not be evaluated: ${message}`,
      because: details,
    };
  if (result === 'passed') return { verdict: 'holds' };
  if (kind === 'sometimes')
    return { verdict: 'holds', notJudged: 'it was not true in this run, but may be in another' };
  if (result === 'empty')
    return {
      verdict: 'vacuous',
      sentence: `${place}the invariant ${message}.`,
    };
  const [first, last] = [formatDuration(outcome.firstUs), formatDuration(outcome.lastUs)];
  const advice = outcome.wasChanging
    ? ' The result was still changing: if the system needs longer, increase `within`.'
    : '';
  const reasons = [
    ...(frames.length > 1 ? frames : []).map((frame) => because(STACK_FRAME, fact`${frame}`)),
    ...details.map((detail) => because('values', fact`${detail}`)),
    because(
      'attempts',
      withinUs === 0
        ? fact`It was checked once, ${last} into the run.`
        : fact`It was checked ${outcome.attempts} times from ${first} to ${last}, after the faults and the clients had stopped, and never held.${advice}`,
    ),
  ];
  return {
    verdict: 'violated',
    ...renderViolation({ ...fact`${place}${message}`, kind: name + site }, reasons),
    identity: { kind: name, place: locate(outcome) },
    event,
    evidence: { assertion: { message, place: line, compared, lastRead } },
  };
}

/** A check that returns `false` has only its last read to tell where it did. */
function locate({ frames, origin = frames }: Outcome): FailurePlace {
  const place = typeof origin === 'string' ? { function: origin } : locateAssertion(origin);
  return place.function === '' ? {} : place;
}

/** Campaigns show only the sentence, so it has to name the line. */
function findPlace([frame = '']: readonly string[]): string | null {
  const place = parseFramePlace(frame);
  return place && `${place.file.split(/[/\\]/).at(-1)!}:${place.line}`;
}
