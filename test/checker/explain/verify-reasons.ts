import { describe, expect, it } from 'vitest';
import { check } from '../../../src/checker/check.ts';
import { canonicalJson } from '../../../src/history/canonical-json.ts';
import { HistoryBuilder } from '../../../src/history/history-builder.ts';
import type { History, Operation } from '../../../src/history/history.ts';
import { writeJsonl } from '../../../src/history/formats/write-jsonl.ts';
import { factText, type Fact } from '../../../src/checker/verdict/fact.ts';
import { bruteForce } from '../oracle/brute-force.ts';
import { LIVE_OBJECTS, liveHistory, createRole, createStep } from '../oracle/live-objects.ts';
import type { LiveObject } from '../oracle/live-objects.ts';
import { drawFrom } from '../oracle/random-histories.ts';
import { expectOfSample, FIRST_SEED } from '../../support/seeds.ts';

/** Returns a history with only the given operations. */
function only(history: History, keep: readonly Operation[]): History {
  const events = keep.flatMap((op) => [
    { at: op.invoke, op, ends: false },
    ...(op.complete === Infinity ? [] : [{ at: op.complete, op, ends: true }]),
  ]);
  const builder = new HistoryBuilder();
  for (const { op, ends } of events.sort((a, b) => a.at - b.at)) {
    if (ends) builder.complete(op.process, op.status, op.output, undefined, op.error);
    else builder.invoke(op.process, op.f, op.key, op.input);
  }
  return builder.build({ dialect: history.dialect });
}

/** Kinds of remarks about the search, which make no claim about the history. */
const REMARKS = ['minimal', 'not minimal', 'settled'];

/**
 * Whether a reason is a true statement about the history. Returns undefined for an unknown kind of
 * reason.
 */
function isTrue(reason: Fact, history: History, object: LiveObject): boolean | undefined {
  const { kind, parameters } = reason;
  const ops = history.operations();
  if (kind === 'failed update')
    return ops[(parameters.at(-1) as Fact).parameters[2] as number]!.status === 'fail';
  const ids = [...factText(reason).matchAll(/#(\d+)/g)].map((match) => ops[Number(match[1])]!);
  const [a, b] = ids as [Operation, Operation];
  const value = parameters[kind === 'shows' ? 2 : 1] as string;
  const seen = (op: Operation): string =>
    canonicalJson(op.f === 'cas' ? (op.input as unknown[])[0] : op.output);
  const puts = (op: Operation): string =>
    canonicalJson(op.f === 'cas' ? (op.input as unknown[])[1] : op.input);
  const isPut = (op: Operation): boolean =>
    !object.observers.includes(op.f) && !/^(dequeue|pop|remove)$/.test(op.f);
  const writers = (failed: boolean): Operation[] =>
    ops.filter(
      (op) => isPut(op) && puts(op) === value && (op.status === 'fail') === failed && op !== a,
    );
  const shows = (op: Operation, element: string): boolean =>
    typeof op.output === 'string'
      ? op.output.includes(JSON.parse(element) as string)
      : (op.output as unknown[]).map(canonicalJson).includes(element);
  /** Whether the operation observed this value, or read a collection that contains it. */
  const sees = (op: Operation, element: string): boolean =>
    seen(op) === element ||
    ((Array.isArray(op.output) || typeof op.output === 'string') && shows(op, element));
  if (kind === 'ended first') return a.complete < b.invoke;
  if (kind === 'found what was put') {
    const begun = writers(false).filter((op) => op.invoke < a.complete);
    return (
      seen(a) === value &&
      canonicalJson(begun.map((op) => op.index)) ===
        canonicalJson(ids.slice(1).map((op) => op.index))
    );
  }
  if (kind === 'found what nobody put') return sees(a, value) && writers(false).length === 0;
  if (kind === 'found in another key')
    return sees(a, value) && puts(b) === value && b.key !== a.key;
  if (kind === 'found too late') return writers(false).length > 3;
  if (kind === 'found what failed')
    return (
      sees(a, value) &&
      b.status === 'fail' &&
      (seen(a) !== value || writers(false).every((op) => op.invoke > a.complete))
    );
  // Not product wording: the stored kind of a reason.
  if (kind === 'found before it was put')
    return sees(a, value) && b.invoke > a.complete && puts(b) === value;
  if (kind === 'found the start')
    return (
      seen(a) === canonicalJson(object.initial) &&
      writers(false).every((op) => op.invoke > a.complete)
    );
  if (kind === 'found nothing') return a.output === null;
  if (kind === 'shows')
    return shows(a, value) === (parameters[1] === 'contains') && canonicalJson(b.input) === value;
  if (kind === 'shows so often') {
    const often = parameters[2] as string;
    const times = often === 'once' ? 1 : Number.parseInt(often);
    const count =
      typeof a.output === 'string'
        ? a.output.split(JSON.parse(value) as string).length - 1
        : (a.output as unknown[]).filter((element) => canonicalJson(element) === value).length;
    return count === times && ids.slice(1).every((op) => puts(op) === value);
  }
  if (kind === 'shows more') return shows(a, value) && !shows(b, value);
  if (kind === 'shows too often') {
    const times = parameters[2] as string;
    const count = (a.output as unknown[]).filter((one) => canonicalJson(one) === value).length;
    const by = ops.filter((op) => isPut(op) && op.status !== 'fail' && puts(op) === value);
    return (
      count === (times === 'twice' ? 2 : Number.parseInt(times)) &&
      by.length < count &&
      canonicalJson(by) === canonicalJson(ids.slice(1))
    );
  }
  if (kind === 'shows turned round' && ids.length === 3) {
    const [first, later] = ids.slice(1) as [Operation, Operation];
    const shown = (a.output as unknown[]).map(canonicalJson);
    return later.complete < first.invoke && shown.indexOf(puts(first)) < shown.indexOf(puts(later));
  }
  if (kind === 'shows turned round') {
    const [first, second] = parameters.slice(1).map(String);
    const text = canonicalJson(a.output).replaceAll('"', '');
    return text.indexOf(first!.replaceAll('"', '')) < text.indexOf(second!.replaceAll('"', ''));
  }
  const isOpen = (op: Operation): boolean =>
    isPut(op) && op.status !== 'fail' && op.invoke < a.complete && op.complete > a.invoke;
  if (kind === 'nothing meanwhile') return !ops.some(isOpen);
  if (kind === 'meanwhile')
    return canonicalJson(ops.filter(isOpen)) === canonicalJson(ids.slice(1));
  if (kind === 'left before') {
    const done = ops.filter((op) => isPut(op) && op.status !== 'fail' && op.complete < a.invoke);
    const change = ({ f, input }: Operation): number =>
      (f === 'decrement' ? -1 : 1) * ((input ?? 1) as number);
    const left = done.reduce((sum, op) => sum + change(op), object.initial as number);
    const named = ids.slice(1).map(({ index }) => index);
    return (
      parameters[2] === left &&
      (named.length === 0 || canonicalJson(named) === canonicalJson(done.map((op) => op.index)))
    );
  }
  if (kind === 'could only find') {
    // Each listed count must have a linearization, and the recorded count must not.
    const begun = ops
      .filter((op) => op.invoke < a.complete && op.status !== 'fail')
      .map((op) => (op.complete > a.complete ? { ...op, complete: Infinity } : op));
    const counts = value.match(/-?\d+/g)!.map(Number);
    const role = createRole(object);
    const holds = (count: number): boolean => {
      const operations = (): Operation[] =>
        begun.map((op) => (op.index === a.index ? { ...op, output: count } : op));
      return bruteForce({ operations }, object.initial, createStep(object), (op) =>
        op.complete === Infinity && role(op) === 'must' ? 'may' : role(op),
      );
    };
    return counts.every(holds) && !holds(a.output as number);
  }
  return kind === 'impossible alone' || kind === 'all tried' ? true : undefined;
}

/** Defines the tests that verify each reason in the explanations of `total` random histories. */
export function testReasons(total: number): void {
  const each = Math.ceil(total / LIVE_OBJECTS.length);
  describe(`every reason in an explanation is true (${each} histories per data type)`, () => {
    it.each(LIVE_OBJECTS.map((object) => [object.name, object] as const))('%s', (_, object) => {
      let violated = 0;
      for (let seed = FIRST_SEED; seed < FIRST_SEED + each; seed++) {
        const draw = drawFrom(seed * 13 + 5);
        const want = {
          operations: 4 + draw(5),
          clients: 2 + draw(3),
          wrongOneIn: 3,
          crashOneIn: 8,
        };
        const history = liveHistory(draw, object, { ...want, deniedOneIn: 8 });
        const { verdict, core, explanation, reasons } = check(history, { model: object.model });
        if (verdict !== 'violated') continue;
        violated++;
        const wrong = (what: string): never =>
          expect.fail(`seed ${seed}: ${what}\n${explanation}\n${writeJsonl(history)}`);
        const alone = only(
          history,
          core.map((index) => history.operation(index)),
        );
        if (bruteForce(alone, object.initial, createStep(object), createRole(object)))
          // This is the test's own failure message.
          wrong('the operations of the core have an order');
        const lines = explanation.split('\n');
        const listed = lines.flatMap((line) => /^ {4}(#\d+)/.exec(line)?.[1] ?? []);
        for (const [id] of explanation.matchAll(/#\d+/g))
          if (!listed.includes(id)) wrong(`${id} is mentioned but not listed`);
        for (const reason of reasons!) {
          if (REMARKS.includes(reason.kind!)) continue;
          const truth = isTrue(reason, history, object);
          if (truth !== true)
            wrong(`${truth === undefined ? 'unknown' : 'untrue'}: ${factText(reason)}`);
        }
      }
      expectOfSample(violated).toBeGreaterThan(each / 50);
    });
  });
}
