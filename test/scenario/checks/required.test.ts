import { describe, expect, it } from 'vitest';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { matchMessage } from '../../message.ts';
import { findProblems, scenarioText, unmark } from '../spec/marked-file.ts';
import { property, runToy, WORKLOAD } from '../run-toy.ts';

const SCRIPT =
  'script: [{ id: w1, at: 10ms, client: c1, do: write, key: x, value: 7 }, { id: r1, at: 50ms, client: c1, do: read, key: x }]';

function checkRequire(require: string, ...lines: string[]): { verdict: string; said: string[] } {
  const { verdict, sentence, because } = property(
    runToy([SCRIPT, `require: ${require}`, ...lines]),
    'expectations-met',
  );
  return { verdict, said: [sentence, ...because].filter((line) => line !== '') };
}

describe('the `require` section', () => {
  it('checks the outcomes and return values of operations', () => {
    expect(checkRequire('{ outcomes: { w1: ok, r1: { ok: 7 } } }')).toEqual({
      verdict: 'holds',
      said: [],
    });
    expect(checkRequire('{ outcomes: { w1: info, r1: { ok: 8 } } }')).toMatchObject({
      verdict: 'violated',
      said: [matchMessage('w1', 'info', 'ok'), matchMessage('r1', 8, 7)],
    });
  });

  it('treats a pending operation as unanswered', () => {
    const slow = ['network: { latency: 10ms }', 'duration: 60ms', 'liveness: none'];
    const result = checkRequire('{ outcomes: { w1: ok, r1: unanswered } }', ...slow);
    expect(result.verdict).toBe('holds');
  });

  it('checks the counts of marks and messages', () => {
    expect(
      checkRequire('{ events: [{ mark: leader, node: n1, times: 1 }, { message: Request }] }')
        .verdict,
    ).toBe('holds');
    expect(
      checkRequire(
        '{ events: [{ mark: leader, node: n2 }, { message: Request, from: c2, to: n1, atMost: 0 }] }',
        WORKLOAD,
      ).said,
    ).toEqual([matchMessage('leader', 'n2', 1, 0), matchMessage('Request', 'c2', 'n1', 0)]);
  });

  it('is rejected if a count metric has a duration as its bound', () => {
    const text = scenarioText(
      [
        'protocol: redlock',
        'topology: { servers: 4, clients: 2 }',
        'workload: { mix: { increment: 1 }, operations: 3 }',
        'require: { metrics: { grants: { atMost: 10ms } } }',
      ].join('\n'),
    );
    expect(() => compileScenario(text, 't.yaml', PROTOCOLS)).toThrow('grants is a count');
  });

  it('checks the server states at the end of the fault phase', () => {
    expect(checkRequire('{ states: { n1: a register } }').verdict).toBe('holds');
    expect(checkRequire('{ states: { n1: a queue } }').said).toEqual([
      matchMessage('n1', '"a queue"', '"a register"'),
    ]);
  });

  it('reports unknown names at their positions', () => {
    const { text, places } = unmark(
      scenarioText(
        [
          'require:',
          '  outcomes: { @@w7: ok }',
          '  events: [{ mark: @@leadr }, { message: @@Vote }, { mark: leader, node: @@n9 }]',
          '  states: { @@n8: leader }',
        ].join('\n'),
      ),
    );
    const found = findProblems(text);
    expect(found.texts).toHaveLength(5);
    expect(found.places).toEqual(places);
    expect(found.texts[1]).toEqual(matchMessage('"leader"'));
  });
});
