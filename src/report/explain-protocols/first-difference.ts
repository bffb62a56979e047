import type { RunResult } from '../../scenario/index.ts';
import { type Point } from '../../sim/index.ts';
import { runCorrectCode } from './departure.ts';
import { shorten } from './format-data.ts';
import { formatSeconds } from '../text/format.ts';
import { describeRequest } from '../text/request-text.ts';

const MAX_CALL_LENGTH = 100;

interface Transmission extends Point {
  readonly text: string;
}

/** For services with a planted bug, names the first request or response that the correct code lacks. */
export function describeFirstDifference(result: RunResult, property: string): string[] {
  const control = runCorrectCode(result, property);
  if (control === null) return [];
  const [actual, correct] = [listTransmissions(result), listTransmissions(control)];
  const index = actual.findIndex(({ text }, position) => text !== correct[position]?.text);
  if (index < 0) return [];
  const { atUs, text } = actual[index]!;
  const time = formatSeconds(result.world.simulation.toElapsedUs(atUs));
  return [
    `The calls first differ from those of the correct code at ${time}. This code: ${text}. Correct code: ${correct[index]?.text ?? 'no further call'}.`,
  ];
}

function listTransmissions({ world: { simulation } }: RunResult): Transmission[] {
  return (simulation.callLog?.calls ?? [])
    .filter(({ routine }) => routine === null)
    .flatMap((call) => {
      const { sent, answered, response } = call;
      const [from, to] = [simulation.nameOf(call.from), simulation.nameOf(call.to)];
      const request = {
        ...sent,
        text: `${from} sends \`${shorten(describeRequest(call), MAX_CALL_LENGTH)}\` to ${to}`,
      };
      if (answered === null) return [request];
      return [
        request,
        {
          ...answered,
          text: `${to} replies \`${shorten(response!.text, MAX_CALL_LENGTH)}\` to ${from}`,
        },
      ];
    })
    .sort((a, b) => a.event - b.event);
}
