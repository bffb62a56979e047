import ts from 'typescript';
import { afterEach, describe, expect, it } from 'vitest';

import { Region } from '../../../src/search/explore/rewind/region.ts';
import { LocalVariables } from '../../../src/sim/engine/local-variables.ts';
import { TaskFrame } from '../../../src/sim/engine/task-frame.ts';
import { opened } from '../../../tools/build/snapshot-fields.mjs';

type Running = Iterator<unknown, unknown, unknown>;

/** `task(log)` as the build writes it. `ask(question)` waits for one answer, and can be set back, too. */
function built(body: string): (log: unknown[]) => Running {
  const source = `
    class Ask {
      question: unknown;
      isAsked = false;
      constructor(question: unknown) { this.question = question; }
      [Symbol.iterator]() { return this; }
      next(answer: unknown) {
        this.isAsked = !this.isAsked;
        return this.isAsked ? { done: false, value: this.question } : { done: true, value: answer };
      }
    }
    const ask = (question: unknown) => new Ask(question);
    function* twice(question: unknown) { return (yield* ask(question)) + (yield* ask(question)); }
    function* task(log: unknown[]) { ${body} }
  `;
  const typed = opened(source, 'protocols/sample.ts', true).replaceAll(/^ *import .*$/gm, '');
  const code = ts.transpile(typed, { target: ts.ScriptTarget.ESNext });
  const load = new Function('$LocalVariables', '$TaskFrame', `${code}; return task;`);
  return (load as (...helpers: unknown[]) => ReturnType<typeof built>)(LocalVariables, TaskFrame);
}

/** What it asks when the answers count up from `first`, and at last what it returns. */
function rest(running: Running, first: number): unknown[] {
  const turn = running.next(first);
  return turn.done === true ? [turn.value] : [turn.value, ...rest(running, first + 1)];
}

afterEach(() => {
  LocalVariables.captured = null;
});

const TRANSLATED = {
  declarations: `
    // A comment, and 'a text' that only looks like one.
    const { length }: unknown[] = log, url = 'a://b';
    let sum: number;
    sum = yield* twice(url);
    return [length, sum];`,
  branches: `
    if ((yield* ask('a')) > 5) return 'never';
    else if (!(yield* ask('b'))) log.push('no');
    else { const word = yield* ask('c'); log.push(word); }
    { const word = 'again'; yield* ask(word); }
    return log.length > 0 ? yield* ask('d') : yield* ask('e');`,
  operands: `
    let count = 0;
    log.push(count++, yield* ask(count), count++, (yield* ask('b')) as number);
    const either = (yield* ask('c')) || (yield* ask('never'));
    return [null ?? 0, either, log] && (undefined ?? (yield* ask('d')));`,
  loops: `
    for (let turn = 0; turn < 5; turn += 1) {
      if (turn === 1) continue;
      for (const inner of [1, 2]) if (inner === 2) break;
      if ((yield* ask(turn)) > 2) break;
    }
    for (const [left, right] of [[1, 2], [3, 4]]) log.push(left + right + (yield* ask(left)));
    while ((yield* ask('while')) < 7) log.push('turn');
    do { if (log.length < 9) continue; } while ((yield* ask('do')) < 10);`,
  switches: `
    for (const kind of ['a', 'b', 'c', 'd']) {
      switch (kind) {
        case 'a': yield* ask('falls through');
        case 'b': yield* ask('breaks'); break;
        default: yield* ask('other'); continue;
        case 'd': return yield* ask('last');
      }
      log.push(kind);
    }`,
  closures: `
    const counter = () => { let count = 0; return () => (count += 1); };
    const count = counter();
    log.push(count(), yield* ask('a'), count(), yield* ask('b'), count());`,
};

describe.each(Object.entries(TRANSLATED))('a task with %s', (_, body) => {
  const task = built(body);

  it('does as a frame what it does as a generator, from wherever it is set back to', () => {
    const expectedLog: unknown[] = [];
    const expected = rest(task(expectedLog), 0);
    const [log, captured]: [unknown[], LocalVariables[]] = [[], []];
    LocalVariables.captured = captured;
    const frame = task(log);
    expect(frame).toBeInstanceOf(TaskFrame);
    const region = new Region([frame, captured], () => false);
    for (let turn = 0; turn < expected.length; turn += 1) {
      const saved = region.save()!;
      expect(saved.isOneWay).toBe(false);
      expect(rest(frame, turn)).toEqual(expected.slice(turn));
      expect(log).toEqual(expectedLog);
      region.restore(saved);
      frame.next(turn);
    }
  });
});

it.each([
  ['a try', `try { yield* ask('a'); } finally { log.push('end'); }`],
  ['a yield of its own', `yield 1;`],
  ['a variable that hides another', `const a = 1; { const a = 2; yield* ask(a); } return a;`],
  ['a variable that hides a function', `{ const twice = 2; yield* ask(twice); } yield* twice(1);`],
  ['a closure for each turn', `for (const a of [1, 2]) { log.push(() => a); yield* ask(a); }`],
  ['a label', `outer: for (;;) { yield* ask(1); for (;;) break outer; }`],
  ['a label within', `for (;;) { yield* ask(1); inner: for (;;) break inner; }`],
])('a task with %s stays a generator, to which there is no way back', (_, body) => {
  LocalVariables.captured = [];
  const running = built(body)([]);
  expect(running).not.toBeInstanceOf(TaskFrame);
  expect(new Region([[running]], () => false).save()!.isOneWay).toBe(true);
});

it('there is no way back to a frame while it walks an iterator', () => {
  LocalVariables.captured = [];
  const frame = built(`for (const a of new Set([1])) yield* ask(a); yield* ask('after');`)([]);
  const region = new Region([frame], () => false);
  frame.next();
  expect(region.save()!.isOneWay).toBe(true);
  frame.next();
  expect(region.save()!.isOneWay).toBe(false);
});
