import { join } from 'node:path';

import { writeJsonl } from '../../history/formats/write-jsonl.ts';
import { recordRun, type RecordedRun } from '../../report/trace/recorded-run.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import type { Checkpoint } from '../../sim/engine/trace.ts';
import { readTextFile } from '../../util/text/decode-text.ts';
import { notRecordedText } from './not-recorded.ts';
import type { OpenedRun } from './open-run.ts';
import { tell } from '../io/output.ts';

/** A run made again with everything kept, and whether it is the one that was recorded. */
export interface VerifiedRun {
  readonly run: RecordedRun;
  /** False: the hash is not the recorded one, and stderr says so. */
  readonly verified: boolean;
}

/** Runs what was opened again and compares hashes; a run that was never recorded has nothing to differ from. */
export function recordVerified(opened: OpenedRun): VerifiedRun {
  const run = recordRun(opened.scenario, { seed: opened.seed, schedule: opened.schedule });
  return { run, verified: isRecorded(opened, run.result) };
}

/** Whether this is the run that was recorded; if not, stderr says so. */
export function isRecorded(opened: OpenedRun, result: RunResult): boolean {
  const same = opened.hash === null || opened.hash === result.hash;
  if (!same) tell(notRecordedText(opened, result, partingText(opened.checkpoints, result)));
  else if (opened.folder !== null && opened.hash !== null) noteHistory(opened.folder, result);
  return same;
}

function partingText(recorded: readonly Checkpoint[], { checkpoints, events }: RunResult): string {
  const parts = checkpoints.findIndex(({ hash }, index) => recorded[index]?.hash !== hash);
  const equal = parts < 0 ? Math.min(checkpoints.length, recorded.length) : parts;
  const until = equal === 0 ? 0 : checkpoints[equal - 1]!.event;
  const next = Math.min(checkpoints[equal]?.event ?? events, recorded[equal]?.event ?? events);
  return until === 0
    ? `They part before event ${next}.`
    : `They are equal up to event ${until} and part before event ${Math.max(next, until + 1)}.`;
}

/** The history is made again with the run; a file that says something else was cut short or edited. */
function noteHistory(folder: string, { history }: RunResult): void {
  const file = join(folder, 'history.jsonl');
  let text: string;
  try {
    text = readTextFile(file);
  } catch {
    tell(`note: ${file} is missing; the history was made again from the run`);
    return;
  }
  if (text !== writeJsonl(history))
    tell(
      `note: ${file} was cut short or edited since the run; the history was made again from the run`,
    );
}
