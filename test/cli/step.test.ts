import { beforeEach, describe, expect, it } from 'vitest';
import { runLine } from '../../src/cli/step/commands.ts';
import { diffStates } from '../../src/cli/step/state-diff.ts';
import { StepError, Stepper } from '../../src/cli/step/stepper.ts';
import { PLAIN } from '../../src/report/text/format.ts';
import { collectSpans } from '../../src/report/trace/fault-spans.ts';
import { findOperationRows } from '../../src/report/trace/operation-rows.ts';
import { type Detail, matchMessage } from '../message.ts';
import { recorded } from '../report/trace/recorded.ts';

const run = recorded('raft/showcase');
const { events, trace } = run.result;
const [cut] = collectSpans(run).faults;
/** Operation #3 is the stale read. */
const staleRead = findOperationRows(trace)[3]!;
const invoked = trace.row(staleRead.invokeRow).event;
const completed = trace.row(staleRead.completeRow).event;
let stepper: Stepper;

beforeEach(() => {
  stepper = new Stepper(run, { style: PLAIN, width: Infinity, whole: false });
});

/** Runs commands and returns the output of the last one. */
function runCommands(...commands: readonly string[]): string {
  return commands.map((line) => [...runLine(stepper, line)].join('\n')).at(-1)!;
}

/** Runs commands and returns the event at which they leave the stepper. */
function eventAfter(...commands: readonly string[]): number {
  runCommands(...commands);
  return stepper.event;
}

/** Expects that a command throws a StepError with these details, and stays at its event. */
function expectRejection(line: string, ...details: readonly Detail[]): void {
  const { event } = stepper;
  expect(() => runCommands(line)).toThrow(StepError);
  expect(() => runCommands(line)).toThrow(matchMessage(...details));
  expect(stepper.event).toBe(event);
}

describe('replay --step', () => {
  it('steps forwards and backwards by one or many events', () => {
    expect(runCommands('step')).toEqual(matchMessage(1, 'n1'));
    expect(runCommands('s 9', 'back 3')).toContain(' 7 ');
    expect(stepper.event).toBe(7);
    expect(eventAfter('b 100')).toBe(0);
    expectRejection('back');
    runCommands(`goto ${events}`);
    expectRejection('step', events);
  });

  it('shows the same event from either direction', () => {
    const there = runCommands('goto 300');
    expect(runCommands('step', 'back')).toBe(there);
    expect(runCommands('goto 500', 'goto 300')).toBe(there);
  });

  it('stops at the next fault, role change, node event, operation event or violation', () => {
    expect(eventAfter('fault')).toBe(cut!.startEvent);
    expect(runCommands('state')).toContain('⇒ n2: candidate t2');
    expect(runCommands('state n1')).toContain('⇒ n1: follower t2');
    expect(runCommands('goto cut', 'node n3')).toMatch(/n3 /);
    expect(eventAfter('op #3')).toBe(invoked);
    expect(runCommands('op 3')).toEqual(matchMessage('n1', 'ClientRequest'));
    expect(eventAfter('violation')).toBe(completed);
    expect(runCommands(`goto ${events}`, 'v').split('\n')[0]).toEqual(matchMessage(completed));
    expect(stepper.event).toBe(completed);
  });

  it("shows what an event changed in a node, or the node's full state", () => {
    const changed = runCommands('goto cut', 'state', 'inspect');
    expect(changed).toContain('n2 (up): candidate t2 log 1..3 commit 3');
    expect(changed).toContain('  - raft.currentTerm: 1\n  + raft.currentTerm: 2');
    expect(changed).not.toContain('raft.commitIndex');
    expect(runCommands('inspect n2 full')).toContain('  raft.commitIndex: 3');
    expect(runCommands('inspect n3')).toEqual(matchMessage('n3', 'inspect NODE full'));
    runCommands('goto 0');
    expectRejection('inspect', 'step');
  });

  it('shows the causes, nearby events, faults and operations', () => {
    expect(runCommands('goto cut', 'state', 'why').split('\n').at(-1)).toEqual(
      matchMessage('fault'),
    );
    expect(
      runCommands('goto 100', 'list 2').match(/^ +(98|99|100|101|102) /gm)!.length,
    ).toBeGreaterThan(4);
    expect(runCommands('faults')).toEqual(
      matchMessage('cut', cut!.startEvent, cut!.endEvent!, '[n1]'),
    );
    expect(runCommands('ops')).toEqual(
      matchMessage('#3', invoked, completed, 'c2', 'read x ok -> 10'),
    );
  });

  it('keeps the position after what-if until the runs diverge, and supports undo', () => {
    const before = runCommands('goto 100', 'what-if cut');
    expect(before).toEqual(matchMessage('cut', cut!.startEvent - 1));
    expect(before).toEqual(matchMessage(/linearizable.*violated.*passed/));
    expect(before).toEqual(matchMessage('undo'));
    expect(stepper.event).toBe(100);
    runCommands('undo', 'violation');
    const original = stepper.formatPosition();
    expect(runCommands('what-if cut')).toEqual(matchMessage('undo'));
    expect(stepper.event).toBe(cut!.startEvent);
    expect(stepper.formatPosition()).toEqual(matchMessage(cut!.startEvent, 1));
    expectRejection('violation');
    runCommands('undo');
    expect([stepper.event, stepper.formatPosition()]).toEqual([completed, original]);
    expectRejection('undo', 'what-if');
  });

  it.each<[string, Detail[]]>([
    ['foo', ['"foo"', 'step, back']],
    ['step x', ['"x"', 1]],
    ['node', ['node']],
    ['node n9', ['n9', 'n1, n2, n3, n4, n5, c1, c2']],
    ['op 77', ['"77"', '#0', '#5']],
    ['goto 99999', [99999, 1, events]],
    ['what-if', ['cut']],
    ['what-if f9', ['f9', 'cut']],
  ])('rejects %s without moving', (line, details) => {
    runCommands('goto 50');
    expect(() => runCommands(line)).toThrow(matchMessage(...details));
    expect(stepper.event).toBe(50);
  });

  it('lists every command in help', () => {
    for (const name of [
      'step',
      'back',
      'fault',
      'state',
      'op',
      'violation',
      'goto',
      'inspect',
      'what-if',
      'quit',
    ])
      expect(runCommands('help')).toContain(name);
  });
});

it('diffs two states leaf by leaf', () => {
  const before = { term: 1, log: { last: 3, entries: ['a'] }, gone: true };
  const after = { term: 2, log: { last: 3, entries: ['a'] }, come: null };
  expect(diffStates(before, after)).toEqual([
    '- term: 1',
    '+ term: 2',
    '- gone: true',
    '+ come: null',
  ]);
  expect(diffStates(after, after)).toEqual([]);
});
