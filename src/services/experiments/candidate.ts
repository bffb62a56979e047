import type { Call } from '../../sim/index.ts';
import {
  formatAcceptance,
  REQUESTS_ATOMIC,
  type CallChoice,
  type Experiment,
  type RequestChoice,
} from '../../scenario/model/experiment.ts';
import type { Ranked } from '../planned-runs/ranking.ts';
import type { Recording, Sample } from './recording.ts';

/** Bound the plan for a client that sends many requests, and for a handler that makes many calls. */
export const MAX_OCCURRENCES = 12;
export const MAX_CALLS = 16;

/** An experiment with the relative chance that it reveals a bug. */
export interface Candidate extends Ranked {
  readonly experiment: Experiment;
}

export function toCandidate(experiment: Experiment, weight: number): Candidate {
  const [{ route }] =
    experiment.check === REQUESTS_ATOMIC ? [experiment.request] : experiment.requests;
  const groups = [
    { key: formatAcceptance(experiment), penalty: 0.5 },
    { key: route, penalty: 0.1 },
    { key: experiment.check, penalty: 0.02 },
  ];
  return { experiment, weight, groups };
}

export const choose = ({ route, nth }: Sample): RequestChoice => ({ route, nth });

export function chooseCall({ nodes }: Recording, calls: readonly Call[], call: Call): CallChoice {
  const getSender = ({ from }: Call): string => nodes[from]!.service;
  const alike = calls.filter(
    (one) => getSender(one) === getSender(call) && one.pattern === call.pattern,
  );
  return { from: getSender(call), call: call.pattern, nth: alike.indexOf(call) + 1 };
}

export function hasReplicas({ nodes }: Recording, node: number): boolean {
  return nodes.filter(({ service }) => service === nodes[node]!.service).length > 1;
}
