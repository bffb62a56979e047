// After a fault, the stored data must be complete or unchanged, even if no read shows it.

import { ColumnReader, listDifferingColumns, type Column } from './columns.ts';
import { VISIBLE, type Comparison } from './compare.ts';
import type { Difference } from './finding.ts';
import { isQueue } from './jobs.ts';
import { toText } from './noise.ts';
import type { Places } from './observe.ts';
import { PartialWrites, type WriteStates } from './partial-writes.ts';
import type { Recording } from './recording.ts';
import type { Row } from './stores/stored-data.ts';
import type { Outcome, Reference, Steps } from './trial-runner.ts';
import { hasSameTexts, type WriteOptions, type WriteTrials } from './write-trials.ts';

/** The trial that sends the request without a fault, the one that never sends it, and their variants. */
export type References = [done: Reference, omitted: Reference, ...Reference[]];

export interface InterruptedRequest extends Pick<WriteOptions, 'isRetried' | 'restarted'> {
  readonly recording: Recording;
  readonly trials: WriteTrials;
  readonly outcome: Outcome;
  readonly references: References;
}

type Change = Pick<PartialWrites, 'lost' | 'repeated' | 'kept'>;

/** Finds a write that was lost or repeated, or a part of the request's writes, at every look. */
export function* findHiddenChange(
  comparison: Comparison,
  request: InterruptedRequest,
): Steps<Difference | null> {
  const { trials, outcome, references, isRetried = false, restarted } = request;
  const [serial, omitted] = references;
  const select = createSelector(comparison, request);
  const sent = references.filter(({ responses }) => responses[0] !== null);
  let reader = new ColumnReader(comparison, [serial]);
  let states: WriteStates = {
    outcome: outcome.stored,
    done: sent.map(({ stored }) => stored),
    omitted: omitted.stored,
    // At worst, nothing has changed since the fault. Most outcomes then need no further trial.
    atFault: outcome.stored,
    controls: [],
  };
  let common: readonly string[] = [];
  const find = (look: Partial<WriteStates> = {}): Change | null =>
    select(new PartialWrites(reader, { ...states, ...look }), common);
  if (find() === null) return null;
  states = { ...states, atFault: yield* trials.readAtFault(serial) };
  if (find() === null) return null;
  const repeats: Outcome[] = [];
  for (const control of [1, 2]) repeats.push(yield* trials.runSerial(true, { control }));
  reader = new ColumnReader(comparison, [serial, ...repeats]);
  const controls: Places[] = [];
  if (isRetried) controls.push((yield* trials.runSerial(true, { isRetried })).stored);
  if (restarted !== undefined) {
    const { stored } = yield* trials.runSerial(false, { restarted });
    controls.push(stored);
    if (listDifferingColumns(reader.read(stored), reader.read(omitted.stored)).length > 0)
      controls.push((yield* trials.runSerial(true, { restarted })).stored);
  }
  states = { ...states, controls, done: [...states.done, ...repeats.map(({ stored }) => stored)] };
  if (find() === null) return null;
  if (yield* isOnlyCounted(comparison, trials, serial, outcome)) return null;
  if (
    !outcome.responses[0]!.isSuccess &&
    (yield* isOnlyCounted(comparison, trials, outcome, omitted))
  )
    return null;
  // A write that a refused request makes too is no part of the request's effect.
  const writes = new PartialWrites(reader, states);
  common = (yield* trials.runRefused()).flatMap(([before, after]) =>
    writes.listCommon(reader.read(before), reader.read(after)),
  );
  const change = find();
  if (change === null) return null;
  const late = yield* trials.runInterruptedLate(serial, isRetried);
  const lateDone = yield* trials.runSerial(true, { isLate: true });
  const lateOmitted = yield* trials.runSerial(false, { isLate: true });
  const remains = late.later.every(
    ({ stored }, look) =>
      find({
        outcome: stored,
        done: [lateDone.later[look]!.stored],
        omitted: lateOmitted.later[look]!.stored,
      }) !== null,
  );
  return remains ? describeChange(change, outcome) : null;
}

/** The response and the reads decide whether the data must be complete, unchanged, or either. */
function createSelector(
  comparison: Comparison,
  { recording, outcome, references }: InterruptedRequest,
): (writes: PartialWrites, common: readonly string[]) => Change | null {
  const { isSuccess } = outcome.responses[0]!;
  const looksLike = (isSent: boolean): boolean =>
    references.some(
      (one) => (one.responses[0] !== null) === isSent && comparison.matches(outcome, one, VISIBLE),
    );
  const mustBeComplete = isSuccess || (looksLike(true) && !looksLike(false));
  // A client that got no response cannot read a new item, so only a mock proves a missing effect.
  const mustBeUnchanged =
    !isSuccess && looksLike(false) && !comparison.matches(outcome, references[0], ['effects']);
  // Only a response leads to the reads of a new item, and such a read may write to other tables.
  const [{ reads, calls }] = references;
  const lacksReads = !isSuccess && Object.keys(reads).some((place) => !(place in outcome.reads));
  const mayFollowRead = ({ place }: Column): boolean => {
    const tables = calls
      .filter(
        ({ to, protocol }) =>
          protocol !== 'redis' && place.startsWith(`${recording.nodes[to]!.service}.`),
      )
      .flatMap(({ data }) => data.map(({ table }) => `.${table}`));
    return lacksReads && tables.length > 0 && !tables.some((table) => place.endsWith(table));
  };
  return (writes, common) => {
    const isCompared = (one: Column): boolean => !common.includes(one.name) && !mayFollowRead(one);
    const isData = (one: Column): boolean => isCompared(one) && !isQueue(recording, one.place);
    // A job that was acknowledged must not get lost, but a queue also records each delivery.
    const lost = mustBeUnchanged ? [] : writes.lost.filter(isSuccess ? isCompared : isData);
    const repeated = mustBeUnchanged ? [] : writes.repeated.filter(isData);
    const kept = mustBeComplete ? [] : writes.kept.filter(isData);
    const isComplete = !mustBeUnchanged && lost.length + repeated.length === 0;
    const isUnchanged = !mustBeComplete && kept.length === 0;
    return isComplete || isUnchanged ? null : { lost, repeated, kept };
  };
}

function describeChange({ lost, repeated, kept }: Change, { responses }: Outcome): Difference {
  const { isSuccess, status } = responses[0]!;
  const wrong = [...lost, ...repeated];
  const list = (columns: readonly Column[], key: 'location' | 'field' | 'place'): string[] => [
    ...new Set(columns.map((column) => column[key])),
  ];
  // Accepting either side ends the failure, and the smaller one hides less.
  const narrowest =
    wrong.length === 0 || (kept.length > 0 && kept.length < wrong.length) ? kept : wrong;
  const [effect, summary] =
    lost.length === 0 && repeated.length > 0
      ? (['repeated', 'stored one of its writes twice, although no read showed it'] as const)
      : isSuccess
        ? ([
            'unfinished',
            `got ${status!}, but one of its writes is still missing an hour later`,
          ] as const)
        : (['partial', 'stored only some of its writes, although no read showed it'] as const);
  return {
    severity: 'failure',
    summary,
    effect,
    places: list([...wrong, ...kept], 'place').map((place) => ['stored', place]),
    locations: list(narrowest, 'location'),
    acceptance: list(narrowest, 'field'),
    fields: { changed: list(kept, 'field'), wrong: list(wrong, 'field') },
  };
}

/** Each attempt may count against a rate limit, also one that fails or that a driver repeats. */
export function* isOnlyCounted(
  comparison: Comparison,
  trials: WriteTrials,
  outcome: Outcome,
  serial: Outcome,
): Steps<boolean> {
  const places = comparison.listDifferences(outcome, serial, ['effects', 'stored']);
  if (places.length !== 1 || places[0]![0] !== 'stored') return false;
  const place = places[0]![1];
  const [ours, theirs] = [outcome, serial].map(
    (one) => comparison.clean(one, 'stored')[place] as Row[],
  ) as [Row[], Row[]];
  const listOwn = (rows: Row[], others: Row[]): Row[] =>
    rows.filter((row) => others.every((other) => toText(other) !== toText(row)));
  const [counter, ...others] = listOwn(ours, theirs);
  if (counter === undefined || others.length > 0) return false;
  if (!listOwn(theirs, ours).every((row) => hasSameTexts(counter, row))) return false;
  if (!Object.values(counter).some((value) => typeof value === 'number')) return false;
  return yield* trials.isRateLimit(place, counter);
}
