// Overview: Turns a linearizability violation into a short explanation. minimal-core.ts shrinks the
// history by delta debugging to a "core": a 1-minimal set of operations that has no linearization,
// whether or not the other operations took effect. core-anomaly.ts classifies the core (stale read,
// lost update, ...), reasons.ts lists the facts that prove it, and this file assembles the text.

import { canonicalJson } from '../../history/canonical-json.ts';
import type { History, Operation } from '../../history/history.ts';
import { anomaly, because, fact, type Anomaly, type Fact } from '../verdict/fact.ts';
import { explanationText } from '../verdict/explanation-text.ts';
import type { Specification } from '../models/specification.ts';
import { anomalyOf } from './core-anomaly.ts';
import type { FoundStates } from './found-states.ts';
import { foundReason, specificationAnomaly } from './specification-words.ts';
import { keyText } from '../../history/formats/operation-text.ts';
import { clientName, operationLines } from './operation-text.ts';
import { MOST_MEANWHILE, type Possible } from './possible-counts.ts';
import { Reasons } from './reasons.ts';
import { ValueSources } from './value-sources.ts';

export interface Explanation {
  readonly anomaly: Anomaly;
  readonly reasons: readonly Fact[];
  /** Operations outside the counterexample that the reasons mention. */
  readonly context: readonly number[];
  /** The complete explanation, formatted for display. */
  readonly text: string;
}

/** The prefix of the history that a counterexample assumes to have happened as recorded. */
export interface Settled {
  readonly operations: number;
  /** The possible states of the object at the end of the prefix. */
  readonly states: readonly unknown[];
}

const MOST_STATES = 3;
const MOST_LISTED = 12;
const MOST_BEFORE = 3;

/**
 * Explains a counterexample: the anomaly, the operations involved, and why no order works.
 * @param model A data type name, or a user-defined specification, which supplies its own
 * descriptions.
 * @param possible The values that the failing read of a counter could have returned.
 * @param found The states in which the failing operation could have run.
 */
export function explainViolation(
  history: History,
  core: readonly number[],
  model: string | Specification,
  minimal: boolean,
  settled?: Settled,
  possible?: Possible,
  found?: FoundStates,
): Explanation {
  const operations = core.map((index) => history.operation(index));
  const sources = new ValueSources(history, core[0]!);
  const reasons = new Reasons(
    history,
    operations.slice(0, MOST_LISTED),
    sources,
    typeof model === 'string' ? model : undefined,
  );
  const counted = possible === undefined ? [] : [...fewMeanwhile(possible), ...fewBefore(possible)];
  const led = found === undefined ? [] : fewBefore(found);
  const context = [...new Set([...reasons.named, ...counted, ...led])]
    .filter((index) => !core.includes(index))
    .sort((a, b) => a - b);
  const wrong =
    typeof model !== 'string'
      ? specificationAnomaly(operations, model, found)
      : possible === undefined
        ? anomalyOf(operations, {
            model,
            hasSource: (op) =>
              sources.of(op).some((index) => history.columns.invoke[index]! < op.complete) ||
              sources.isInitial(sources.seenBy(op)),
            sourcesOf: (op) => sources.of(op).map((index) => history.operation(index)),
            failedSources: (value) =>
              sources.failed(value).map((index) => history.operation(index)),
            appends: model === 'kv' && history.columns.functions.includes('append'),
            misplacedIn: (read) => sources.misplacedIn(read),
            strangeIn(read) {
              const strange = sources.strangeIn(read);
              if (strange === undefined) return undefined;
              const [failed] = sources.failed(strange.element);
              return {
                ...strange,
                failed: failed === undefined ? undefined : history.operation(failed),
              };
            },
          })
        : countAnomaly(history.operation(possible.read), possible);
  const listed = [...core.slice(0, MOST_LISTED), ...context].sort((a, b) => a - b);
  const lines = operationLines(history, listed);
  if (core.length > MOST_LISTED) lines.push(`    ... and ${core.length - MOST_LISTED} more`);
  const told = [
    ...reasons.facts,
    ...(possible === undefined ? [] : countReasons(possible, listed)),
    ...(typeof model === 'string' || found === undefined ? [] : [foundReason(model, found)]),
  ];
  if (told.length === 0)
    told.push(
      core.length === 1
        ? because(
            'impossible alone',
            fact`No order of the other operations leads to a state in which #${core[0]!} can have this result.`,
          )
        : because(
            'all tried',
            fact`Every order of these operations was tried, with and without the other operations.`,
          ),
    );
  if (settled !== undefined && settled.operations > 0) told.push(settledFact(settled));
  told.push(...minimality(core, context, minimal));
  return {
    anomaly: wrong,
    reasons: told,
    text: explanationText(wrong, lines, 'Why no order works', told),
    context,
  };
}

/** Returns the closing remark that says whether the counterexample is minimal. */
function minimality(core: readonly number[], context: readonly number[], minimal: boolean): Fact[] {
  if (!minimal)
    return [
      because(
        'not minimal',
        fact`The budget ran out before this counterexample was minimal, so it may include irrelevant operations.`,
      ),
    ];
  if (core.length === 1) return [];
  return [
    context.length === 0 && core.length > 2
      ? because(
          'minimal',
          fact`The counterexample is minimal: without any one of these ${core.length} operations, a valid order exists.`,
        )
      : because(
          'minimal',
          fact`The counterexample is minimal: without ${eitherOf(core.map((index) => `#${index}`))}, a valid order exists.`,
        ),
  ];
}

/** Formats the possible counter values as `1, 2 or 3` or `between 1 and 90`. */
const countText = ({ counts, between }: Possible): string =>
  between === undefined
    ? eitherOf(counts.map(String))
    : between[0] === between[1]
      ? String(between[0])
      : `between ${between[0]} and ${between[1]}`;

function countAnomaly(read: Operation, possible: Possible): Anomaly {
  const where = read.key === undefined ? '' : ` ${keyText(read.key)}`;
  const could = countText(possible);
  return anomaly(
    possible.lost ? 'lost increment' : 'impossible count',
    fact`${clientName(read)} read${where === '' ? '' : `${where} =`} ${canonicalJson(read.output)}, but the counter can only have been ${could}.`,
  );
}

/** Returns the earlier updates if there are few enough to list, and otherwise none. */
function fewBefore({ before }: Pick<Possible, 'before'>): readonly number[] {
  return before.length <= MOST_BEFORE ? before : [];
}

const fewMeanwhile = ({ concurrent }: Possible): readonly number[] =>
  concurrent.length <= MOST_MEANWHILE ? concurrent : [];

/**
 * Returns a remark such as ` (4 of them listed)` if the operation table shows only some of
 * `changes`.
 */
function someListed(changes: readonly number[], listed: readonly number[]): string {
  const shown = changes.filter((index) => listed.includes(index)).length;
  return shown > 0 && shown < changes.length ? ` (${shown} of them listed)` : '';
}

function countReasons(possible: Possible, listed: readonly number[]): Fact[] {
  const { read, concurrent, before, left } = possible;
  const others = concurrent.map((index) => `#${index}`).join(', ');
  const few = fewBefore(possible).map((index) => `#${index}`);
  const changes =
    few.length > 0 ? eitherOf(few, 'and') : `${before.length} updates${someListed(before, listed)}`;
  return [
    ...(before.length === 0
      ? []
      : [
          because(
            'left before',
            fact`Before #${read} started, ${changes} had completed and brought the counter to ${left}.`,
          ),
        ]),
    concurrent.length === 0
      ? because('nothing meanwhile', fact`No update was concurrent with #${read}.`)
      : concurrent.length > MOST_MEANWHILE
        ? because(
            'meanwhile',
            fact`#${read} was concurrent with ${concurrent.length} updates${someListed(concurrent, listed)}.`,
          )
        : because('meanwhile', fact`#${read} was concurrent only with ${others}.`),
    because(
      'could only find',
      fact`In every order, the result of #${read} must be ${countText(possible)}.`,
    ),
  ];
}

/** Joins names as `a`, `a or b` or `a, b or c`. */
function eitherOf(names: readonly string[], word: 'or' | 'and' = 'or'): string {
  return names.length < 2
    ? names.join('')
    : `${names.slice(0, -1).join(', ')} ${word} ${names.at(-1)!}`;
}

function settledFact({ operations, states }: Settled): Fact {
  const taken = fact`The ${operations} earlier operations are assumed to have happened as recorded`;
  const plain = states.filter((state) => state === null || typeof state !== 'object');
  if (states.length === 0 || states.length > MOST_STATES || plain.length < states.length)
    return because('settled', fact`${taken}.`);
  return because(
    'settled',
    fact`${taken}; the value after them is ${plain.map((state) => canonicalJson(state)).join(' or ')}.`,
  );
}
