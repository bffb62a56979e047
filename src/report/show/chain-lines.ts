import type { Scenario } from '../../scenario/scenario.ts';
import { clip, PLAIN } from '../text/format.ts';
import { story } from '../text/story.ts';
import { recordRun } from '../trace/recorded-run.ts';
import { tellingProperty, violationRow } from '../trace/violation-row.ts';
import { whyOf } from '../trace/why.ts';
import { mentionLines } from './mention-lines.ts';
import { whyLines } from './why-lines.ts';

/** A shorter chain does not explain a violation. */
const TELLING_STEPS = 3;
const MAX_LINES = 24;

/**
 * Explains what led to a violation, with its causal chain back to a fault or an operation. A
 * violation without such a chain, as at the end of a run, gets the events that mention a value
 * quoted in its message, or else the end of the timeline. Returns no lines if there is nothing to
 * show.
 */
export function chainLines(scenario: Scenario, seed: string, width: number): readonly string[] {
  const run = recordRun(scenario, { seed });
  const row = violationRow(run);
  if (row < 0) return [];
  const why = whyOf(run, row);
  if (why.steps.length >= TELLING_STEPS)
    return [
      '  Causal chain (most recent first)',
      ...[...whyLines(run, why, { style: PLAIN, width, whole: false })]
        .slice(0, MAX_LINES)
        .map((line) => (line.startsWith(' ') ? line : `  ${line}`)),
    ];
  const { sentence } = tellingProperty(run.result.properties)!;
  const mentions = mentionLines(run, sentence, width);
  if (mentions.length > 0) return mentions;
  const lines = [...story(run.result, PLAIN, Infinity)]
    .slice(-MAX_LINES)
    .map((line) => clip(line, width, PLAIN));
  return lines.length < TELLING_STEPS ? [] : ['  Last events', ...lines];
}
