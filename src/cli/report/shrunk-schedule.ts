import {
  compileDocument,
  readSubject,
  withDocument,
  writeScenario,
  withProtocolFile,
} from '../../search/index.ts';
import {
  createShrinkNotes,
  describeFault,
  describeNecessity,
  describeSettings,
  type ScheduleData,
} from '../../report/index.ts';
import { Background } from '../background/background.ts';
import { shrinkInBackground } from '../background/shrink-in-background.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import type { OpenedRun } from '../runs/open-run.ts';
import { ProgressPrinter } from '../io/progress.ts';

/**
 * Shrinks the run, and reports whether each remaining fault is required and how far its timing can
 * vary.
 * @throws CampaignError if the run does not fail.
 */
export async function shrinkSchedule({
  scenario,
  scenarioText,
  seed,
  schedule,
}: OpenedRun): Promise<ScheduleData['shrunk']> {
  const subject = readSubject(scenarioText, scenario.file ?? scenario.name);
  const progress = new ProgressPrinter('auto', false);
  const background = new Background(new AbortController().signal);
  const job = { subject, seed, schedule, budget: {} };
  const { shrunk } = await shrinkInBackground(background, job, (line) => {
    progress.show(line);
  }).finally(() => background.close());
  progress.clear();
  if (shrunk === null)
    throw new CommandError(
      '--shrink: no run finished in time. Use `splitbrain shrink --time` to give it longer.',
      EXIT.inconclusive,
    );
  const { before, after, minimal, twin, document, necessity } = shrunk;
  const faults = compileDocument(withDocument(subject, document)).faults;
  return {
    yaml: writeScenario(withProtocolFile(document, 'shrunk.yaml'), createShrinkNotes(shrunk)),
    sizes:
      `Faults ${before.faults} -> ${after.faults}, operations ${before.operations} -> ${after.operations}, ` +
      `clients ${before.clients} -> ${after.clients}, servers ${before.servers} -> ${after.servers}, events ${before.events} -> ${after.events}.` +
      describeSettings(shrunk)
        .map((text) => ` ${text}`)
        .join(''),
    minimal,
    faults: faults.map((fault) => {
      const entry = necessity.find(({ id }) => id === fault.id);
      return {
        id: fault.id,
        text: describeFault(fault),
        needed: entry?.needed ?? false,
        necessity:
          entry === undefined
            ? 'not tested: shrinking stopped at its limit'
            : describeNecessity(entry),
      };
    }),
    twin:
      twin === null
        ? []
        : [
            `Nearest passing run (${twin.difference}): first difference at event ${twin.event}${twin.source === null ? '' : `, ${twin.source}`}.`,
            `Failing: ${twin.failing}. Passing: ${twin.passing}.`,
          ],
  };
}
