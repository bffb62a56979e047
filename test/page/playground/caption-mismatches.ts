// Compares each caption of a lesson with the texts of its picture.

import type { OpenScenario } from '../../../src/page/playground/engine/open-scenario.ts';
import { getLetter } from '../../../src/page/playground/lesson/conclusion.ts';
import { choosePicture, type Lesson } from '../../../src/page/playground/lesson/lesson.ts';
import { listPictureTexts } from './picture-text.ts';

const PAGE_WIDTH_PX = 1_240;

/** A quantity in a caption, and the label with which a picture shows it. `#` stands for the number. */
const QUANTITIES: readonly (readonly [caption: string, picture: string])[] = [
  ['woke # contenders', 'last release: #'],
  ['wakes # waiters', 'last release: #'],
  ['received during their operations: #', 'Notifications: #'],
  ['has granted # locks', 'Locks granted: #'],
  ['# znodes are queued', 'znodes under \\S+: #'],
  ['its queue grows to #', '# in queue'],
  ['holds # acknowledged writes', '# in queue'],
  ['The clients send #', 'sends #/s'],
  ['; #% succeed', '#% succeed'],
  ['gets # requests per second', '^#/s'],
  ['The cache answers #%', 'cache hits #%'],
  ['all # threads are busy', 'threads #/'],
  ['# entries have been loaded', 'entries: #'],
  ['# write transactions have succeeded', 'Successful write transactions: #'],
  ['^committed transactions: #', 'Successful write transactions: #'],
  ['of # audits', 'Audits: #'],
  ['# of \\d+ audits', 'Wrong totals: #'],
  ['had the wrong total: #', 'Wrong totals: #'],
  ['before they started: #', '# read stale data'],
  ['leader in term #', 'term #'],
  ['its total is off by #', 'off by #'],
];

/** Captions that the picture must show in other words. */
const STATES: readonly (readonly [caption: RegExp, picture: RegExp])[] = [
  [/still held/, /believes .*\nits write/],
  [/^(?:A crash|A power loss) takes down/, /\bdown\b|cut power|kill/],
  [/^A pause freezes/, /paused|pause /],
  [/circuit breaker .* opened/, /breaker open/],
  [/circuit breaker .* closed/, /breaker closed/],
];

function readNumbers(text: string, pattern: string): number[] {
  const regex = new RegExp(pattern.replace('#', '(-?\\d[\\d,]*(?:\\.\\d+)?)'), 'gm');
  return [...text.matchAll(regex)].map(([, digits]) => Number(digits.replaceAll(',', '')));
}

const mentions = (text: string, name: string): boolean =>
  new RegExp(`(?<![\\w./-])${name}(?![\\w/-]|\\.\\d)`).test(text);

function listMismatches(caption: string, picture: string, names: readonly string[]): string[] {
  // The article "a" is also the name of a server.
  const missing = names.filter(
    (name) => name !== 'a' && mentions(caption, name) && !mentions(picture, name),
  );
  const differing = QUANTITIES.filter(([ofCaption, ofPicture]) => {
    const [[said], drawn] = [readNumbers(caption, ofCaption), readNumbers(picture, ofPicture)];
    return said !== undefined && drawn.length > 0 && !drawn.includes(said);
  });
  const unseen = STATES.filter(([said, drawn]) => said.test(caption) && !drawn.test(picture));
  const capacity = readNumbers(caption, 'gets more than the #')[0] ?? -1;
  const isWithin = readNumbers(picture, '^#/s').every((rate) => rate <= capacity);
  return [
    ...missing.map((name) => `${name} is not drawn`),
    ...differing.map(([, label]) => `the picture has ${readNumbers(picture, label).join()}`),
    ...unseen.map(([, drawn]) => `the picture lacks ${drawn}`),
    ...(capacity >= 0 && isWithin ? ['no rate exceeds the capacity'] : []),
  ];
}

export function listCaptionMismatches(
  lesson: Lesson,
  scenarios: readonly OpenScenario[],
): string[] {
  const stepsUs = lesson.steps.map(({ timeUs }) => timeUs);
  const widthPx = Math.floor(PAGE_WIDTH_PX / scenarios.length);
  return lesson.steps.flatMap(({ lines, cursors }, stop) =>
    scenarios.flatMap(({ run: { model } }, run) => {
      // A reason explains the whole lesson.
      const own = lines.filter(({ runs, isReason }) => runs.includes(run) && isReason !== true);
      if (own.length === 0) return [];
      const actors = own.flatMap(({ nodes = [] }) => nodes);
      const frame = { ...cursors[run], stepsUs, actors, widthPx };
      const picture = listPictureTexts(choosePicture(lesson, run, stop), frame).join('\n');
      // A metric has one value for each run, as in ": 19 in A, 381 in B".
      const value = new RegExp(`: (?:.*, )?(\\S+) in ${getLetter(run)}\\b.*`);
      return own.flatMap(({ text }) =>
        listMismatches(text.replace(value, ': $1'), picture, model.names).map(
          (problem) => `step ${stop + 1} of ${getLetter(run)}, "${text}": ${problem}`,
        ),
      );
    }),
  );
}
