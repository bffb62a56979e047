// Turns a finding into a violation: the calls and the differing values as data, and the usual fix.

import { because, fact, renderViolation, type Fact } from '../../../checker/index.ts';
import type { Call } from '../../../sim/index.ts';
import { maskSecrets } from '../../../util/index.ts';
import type { CheckResult } from '../../checks/check-result.ts';
import type { TrialRunner, Outcome } from './trial-runner.ts';
import { describeDifference } from './describe-difference.ts';
import { formatAcceptance, REQUESTS_ATOMIC, type Experiment } from '../../model/experiment.ts';
import type { Difference, Finding } from './finding.ts';
import { suggestFix } from './fixes.ts';
import { isBookkeeping, mayWrite } from './plan-experiments.ts';
import { findRoot } from './recording.ts';
import {
  DIFFERENCE,
  type ComparedValues,
  type InterruptedWrite,
  type ObservedCall,
  type RaceStep,
  type RaceSteps,
} from '../../run/evidence.ts';

const MAX_CALLS = 8;
const MAX_PLACES = 4;

export function summarize(experiment: Experiment, { summary }: Difference): string {
  if (experiment.check === REQUESTS_ATOMIC)
    return `After a fault, ${experiment.request.route} ${summary}`;
  const [first, second] = experiment.requests.map(({ route }) => route);
  return `${first === second ? `Two overlapping requests ${first!}` : `Overlapping requests ${first!} and ${second!}`} ${summary}`;
}

export function explainFailure(
  runner: TrialRunner,
  experiment: Experiment,
  finding: Finding,
): CheckResult {
  const difference = finding.difference!;
  const steps = (experiment.check === REQUESTS_ATOMIC ? describeWrite : describeRace)(
    runner,
    finding,
  );
  const differences = listDifferences(finding);
  const fix = suggestFix(experiment, finding);
  const reasons = [
    ...differences.map(stateDifference),
    ...(fix === null ? [] : [because('fix', fact`${fix}`)]),
    because(
      'accept',
      fact`If this is intended, add \`acceptedDifferences: ['${formatAcceptance(experiment)}']\` to the simulation.`,
    ),
  ];
  const anomaly = {
    ...fact`${summarize(experiment, difference)}.`,
    kind:
      formatAcceptance(experiment) +
      (difference.effect === undefined ? '' : ` (${difference.effect})`),
  };
  const { call, samples } = finding;
  return {
    verdict: 'violated',
    ...renderViolation(anomaly, reasons),
    nodes: [runner.getName(call?.from ?? samples[0]!.call.to)],
    procedure: 'experiment',
    evidence: { experiment: { steps, differences } },
  };
}

function stateDifference({ subject, values }: ComparedValues): Fact {
  const parts = values.map(({ run, value }) => fact`${run} has ${maskSecrets(value)}`);
  return because(DIFFERENCE, fact`${subject}: ${parts}.`);
}

const getRequest = ({ calls, connections }: Outcome, index: number): Call | undefined =>
  calls.find(({ connection }) => connection === connections[index]);

/** Keeps the disturbed call and the writes if there are too many. */
function selectCalls(calls: readonly Call[], disturbed: Call | null): Call[] {
  const rank = (call: Call): number => (call === disturbed ? 0 : mayWrite(call) ? 1 : 2);
  const kept = new Set(calls.toSorted((one, other) => rank(one) - rank(other)).slice(0, MAX_CALLS));
  return calls.filter((call) => kept.has(call));
}

function toObservedCall(runner: TrialRunner, call: Call, disturbed: Call | null): ObservedCall {
  const { from, to, text, site, expectsResponse, response, received } = call;
  return {
    event: call.sent.event,
    from: runner.getName(from),
    to: runner.getName(to),
    text,
    site,
    expectsResponse,
    response: received === null ? null : (response?.text ?? null),
    isDisturbed: call === disturbed,
  };
}

const getText = ({ text, body }: Call): string => `${text} ${body ?? ''}`;

function describeRace(runner: TrialRunner, { outcome, call: paused }: Finding): RaceSteps {
  const steps: RaceStep[] = [];
  for (const [request, label] of ['first', 'second'].entries()) {
    const root = getRequest(outcome, request);
    if (root === undefined) continue;
    const { to, sent, answered, response } = root;
    const node = runner.getName(to);
    steps.push({ request, event: sent.event, kind: 'request', label, node, text: getText(root) });
    const own = outcome.calls.filter((call) => call !== root && findRoot(call) === root);
    for (const call of selectCalls(own, paused)) {
      const observed = toObservedCall(runner, call, paused);
      steps.push({ request, event: call.sent.event, kind: 'call', call: observed });
      if (call === paused && call.received !== null)
        steps.push({ request, event: call.received.event, kind: 'resumption' });
    }
    const text = answered === null ? null : (response?.text ?? '');
    const { event } = answered ?? outcome.calls.at(-1)!.sent;
    steps.push({ request, event, kind: 'response', text });
  }
  // The sort is stable, and a call that follows the resumption is sent in the same event.
  return { kind: 'race', steps: steps.sort((one, other) => one.event - other.event) };
}

function describeWrite(
  runner: TrialRunner,
  { outcome, references: [done, omitted], call: struck, samples: [sample] }: Finding,
): InterruptedWrite {
  const getKey = ({ pattern, site }: Call): string => `${pattern} ${site}`;
  const isMinor = (call: Call, one: Outcome): boolean =>
    isBookkeeping(call) && findRoot(call) !== getRequest(one, 0);
  const idle = new Set(omitted!.calls.map(getKey));
  const listOwn = (one: Outcome): Call[] =>
    one.calls.filter(
      (call) =>
        runner.recording.nodes[call.from]!.role === 'service' &&
        (call === struck || (!idle.has(getKey(call)) && !isMinor(call, one))) &&
        (call === struck ||
          call.site !== null ||
          call.protocol === 'http' ||
          findRoot(call) === getRequest(one, 0)),
    );
  const own = listOwn(outcome);
  const missing = listOwn(done!).filter(
    (call) => mayWrite(call) && !own.some((other) => getKey(other) === getKey(call)),
  );
  const toObserved = (call: Call): ObservedCall => toObservedCall(runner, call, struck);
  return {
    kind: 'write',
    request: getText(sample!.call),
    calls: selectCalls(own, struck).map(toObserved),
    missing: selectCalls(missing, null).map(toObserved),
  };
}

function listDifferences({
  outcome,
  references,
  comparison,
  difference,
}: Finding): ComparedValues[] {
  const all = [outcome, ...references];
  const labels = ['this run', ...references.map(({ label }) => label)];
  const compare = (subject: string, values: readonly string[]): ComparedValues => ({
    subject,
    values: values.map((value, index) => ({ run: labels[index]!, value })),
  });
  const statuses = all.map(({ responses }) =>
    responses.map((one) => (one === null ? '-' : (one.status ?? 'no response'))).join(', '),
  );
  const titles = { reads: '', effects: 'executed by ', stored: 'stored in ', bodies: '' };
  return [
    compare('status', statuses),
    ...difference!.places
      .slice(0, MAX_PLACES)
      .map(([part, place]) =>
        compare(
          titles[part] + place,
          describeDifference(all.map((one) => comparison.clean(one, part)[place])),
        ),
      ),
  ];
}
