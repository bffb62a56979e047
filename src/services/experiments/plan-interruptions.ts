// Plans a fault at each call of a write, and of the background work that it sets off.

import {
  REQUESTS_ATOMIC,
  SQLITE_COMMIT,
  type Interruption,
} from '../../scenario/model/experiment.ts';
import { isBookkeeping, mayWrite } from './call-relations.ts';
import { choose, chooseCall, MAX_CALLS, toCandidate, type Candidate } from './candidate.ts';
import type { Job } from './jobs.ts';
import type { Recording, Sample } from './recording.ts';
import { mayHaveIdempotencyKey } from './request-text.ts';

export function listInterruptions(
  recording: Recording,
  routes: readonly (readonly Sample[])[],
  jobs: readonly Job[],
): Candidate[] {
  // Without a response, nothing tells the client whether a WebSocket message had its effect.
  const writes = routes
    .map(([first]) => first!)
    .filter((one) => one.isWrite && one.call.expectsResponse);
  return writes.flatMap((sample) => {
    const work = jobs.find(({ cause }) => cause === sample)?.calls ?? [];
    const calls = [
      ...sample.calls.slice(0, MAX_CALLS),
      ...work.filter((call) => mayWrite(call) && call.intake === null),
    ];
    // In a transaction, only the commit takes effect.
    const effects = calls.filter(
      (call) => mayWrite(call) && (call.transaction?.end ?? call) === call,
    );
    const isRetried = mayHaveIdempotencyKey(sample);
    const commits = Array.from({ length: Math.min(sample.commitCount, MAX_CALLS) }, (_, index) => {
      const at = {
        from: recording.nodes[sample.call.to]!.service,
        call: SQLITE_COMMIT,
        nth: index + 1,
      };
      const isLast = at.nth === sample.commitCount && effects.length === 0;
      return toCandidate(
        { check: REQUESTS_ATOMIC, request: choose(sample), fault: 'kill', at },
        isLast ? Number(isRetried) : 1,
      );
    });
    return [
      ...commits,
      ...calls.flatMap((call, index) => {
        const isEffect = effects.includes(call);
        const before = effects.filter((one) => calls.indexOf(one) < index);
        const after = effects.filter((one) => calls.indexOf(one) > index);
        const isRepeated = isRetried || !sample.calls.includes(call);
        const isUnawaited =
          (call.answered?.event ?? 0) > (sample.call.answered?.event ?? Infinity) &&
          sample.calls.includes(call);
        const isMinor = isBookkeeping(call) && !sample.calls.includes(call);
        const base =
          isEffect && !isMinor
            ? call.protocol === 'http'
              ? 1.5
              : 1
            : 0.1 * Number(call.effect !== 'none');
        const weights: Readonly<Record<Interruption['fault'], number>> = {
          kill:
            base *
            (after.length > 0 || isRepeated ? 1 : 0.1) *
            Number(isEffect || before.length > 0),
          'kill-before': base * Number(isUnawaited),
          'lose-request': base * (isUnawaited ? 1 : before.length > 0 ? 0.6 : 0.25),
          'lose-response': base * (after.length > 0 || isRepeated ? 0.6 : 0.15) * Number(isEffect),
        };
        const at = chooseCall(recording, calls, call);
        return Object.entries(weights).map(([fault, weight]) =>
          toCandidate(
            {
              check: REQUESTS_ATOMIC,
              request: choose(sample),
              fault: fault as Interruption['fault'],
              at,
            },
            weight,
          ),
        );
      }),
    ];
  });
}
