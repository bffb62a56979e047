import type { OpenRun } from '../app/open-run.ts';
import { createLockPicture } from '../opening/locks/lock-picture.ts';
import { explainLogs } from '../opening/logs/explain-logs.ts';
import { LogHistory } from '../opening/logs/log-history.ts';
import { findVocabulary } from '../opening/logs/vocabulary.ts';
import { translate } from '../texts/translate.ts';

/** Says what the nodes did to cause a run's violation. Returns null if the events do not show it. */
export function explainCause(run: OpenRun): string | null {
  const { model } = run;
  const { properties, told: primary, locks } = model.data.head;
  if (properties[primary]?.verdict !== 'violated') return null;
  if (locks !== undefined) {
    const explanation = createLockPicture(run)?.explanation ?? null;
    return explanation === null ? null : translate(explanation);
  }
  const vocabulary = findVocabulary(run);
  return vocabulary === null
    ? null
    : explainLogs(model, new LogHistory(model, vocabulary), vocabulary);
}
