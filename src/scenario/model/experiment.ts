// The definition of an experiment of `services/experiments`. It is plain data, so that a scenario
// can store it.

import { compareText } from '../../util/index.ts';

export const REQUESTS_LINEARIZABLE = 'requests-linearizable';
export const REQUESTS_ATOMIC = 'requests-atomic';

/** One of the requests that the clients send in a run without faults. */
export interface RequestChoice {
  /** `POST /orders/*` */
  readonly route: string;
  /** The position among the requests of the route, from 1. */
  readonly nth: number;
}

/** One of the calls that services make while they handle a request, or as a result of it. */
export interface CallChoice {
  /** The name that the sender's replicas share. */
  readonly from: string;
  /** The call without its arguments, as in a request trigger. */
  readonly call: string;
  /** The position among such calls, from 1. */
  readonly nth: number;
}

/** The `call` that stands for the commit of a SQLite transaction, which is not sent anywhere. */
export const SQLITE_COMMIT = 'SQLite commit';

/** Two requests overlap. */
export interface Race {
  readonly check: typeof REQUESTS_LINEARIZABLE;
  readonly requests: readonly [RequestChoice, RequestChoice];
  /** The first request waits for the response to this call while the second runs. Without it, both start together. */
  readonly pauseAt?: CallChoice | undefined;
  /** With 2, the second request goes to another replica. */
  readonly replicas?: 1 | 2 | undefined;
  /** Whether the first request is repeated beforehand, until it can succeed only once more. */
  readonly atLimit?: boolean | undefined;
}

export const INTERRUPTIONS = ['kill', 'kill-before', 'lose-request', 'lose-response'] as const;

/** One fault interrupts a write. */
export interface Interruption {
  readonly check: typeof REQUESTS_ATOMIC;
  readonly request: RequestChoice;
  /** `kill` kills the sender after the call is executed, and `kill-before` before it arrives. The others reset its connection. */
  readonly fault: (typeof INTERRUPTIONS)[number];
  readonly at: CallChoice;
}

export type Experiment = Race | Interruption;

/** The part of a result that describes its experiment. */
export interface ExperimentResult {
  readonly experiment: Experiment;
  /** The position in the plan, from 1. Null if the scenario defines the experiment. */
  readonly number: number | null;
  /** False if it could not be carried out, for example because the call did not occur. */
  readonly isCovered: boolean;
  /** "sent POST /orders twice, and paused the first after `select ...` at orders.ts:13" */
  readonly description: string;
}

/** Returns the text that `acceptedDifferences` lists to accept the failures of an experiment. */
export function formatAcceptance(experiment: Experiment): string {
  if (experiment.check === REQUESTS_ATOMIC) return `${experiment.request.route} after a fault`;
  return experiment.requests
    .map(({ route }) => route)
    .sort(compareText)
    .join(' with ');
}

/** An entry that names no operation, such as `POST /graphql after a fault`, covers all of its path. */
export function isAccepted(experiment: Experiment, entries: readonly string[] = []): boolean {
  const widen = ({ route, nth }: RequestChoice): RequestChoice => ({
    route: route.split(' ', 2).join(' '),
    nth,
  });
  const wide: Experiment =
    experiment.check === REQUESTS_ATOMIC
      ? { ...experiment, request: widen(experiment.request) }
      : { ...experiment, requests: [widen(experiment.requests[0]), widen(experiment.requests[1])] };
  return [experiment, wide].some((one) => entries.includes(formatAcceptance(one)));
}
