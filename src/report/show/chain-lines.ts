import type { Scenario } from '../../scenario/scenario.ts';
import { clip, PLAIN } from '../text/format.ts';
import { story } from '../text/story.ts';
import { recordRun } from '../trace/recorded-run.ts';
import { tellingProperty, violationRow } from '../trace/violation-row.ts';
import { whyOf } from '../trace/why.ts';
import { mentionLines } from './mention-lines.ts';
import { whyLines } from './why-lines.ts';

/** A chain of fewer steps than this says nothing of how a violation came about. */
const TELLING_STEPS = 3;
const MAX_LINES = 24;

/**
 * What led to a run's violation: its causes back to a fault or an operation; or where there are none, as at the end of a run, what
 * became of the thing that it names, or what clients, faults and marks did last. Empty: there is nothing to tell.
 */
export function chainLines(scenario: Scenario, seed: string, width: number): readonly string[] {
  const run = recordRun(scenario, { seed });
  const row = violationRow(run);
  if (row < 0) return [];
  const why = whyOf(run, row);
  if (why.steps.length >= TELLING_STEPS)
    return [
      '  How it came about, the effect first',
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
  return lines.length < TELLING_STEPS ? [] : ['  What happened last', ...lines];
}
