import { describe, expect, it } from 'vitest';

import { check } from '../../../src/checker/check.ts';
import type { Operation } from '../../../src/history/history.ts';
import { parseHistory } from '../../../src/history/formats/read-history.ts';
import { matchMessage } from '../../message.ts';

const operationsOf = (text: string): Operation[] => parseHistory(text).history.operations();

describe('an operation on one line', () => {
  const write = '{"client":1,"op":"write","key":"x","value":1,"start":100,"end":250}';

  it('treats a read of null as observing a missing value', () => {
    const read = '{"client":2,"op":"read","key":"x","value":null,"start":500,"end":600}';
    const verdict = check(parseHistory(`${write}\n${read}`).history);
    expect(verdict.verdict).toBe('violated');
    expect(verdict.explanation).toContain('c2  read x     line 2: 500 - 600  ok -> null');
  });

  it('distinguishes numbers that a double cannot', () => {
    const [a, b] = ['9007199254740992', '9007199254740993'].map((value) =>
      write.replace('"value":1', `"value":${value}`).replace('250', '25.12345678901234567'),
    );
    const [first, second] = operationsOf(`${a!.replace('100', '10')}\n${b!.replace('100', '20')}`);
    expect(first!.input).not.toEqual(second!.input);
  });

  it('reports invalid times with the field names of the file', () => {
    expect(() => operationsOf(write.replace('250', '50'))).toThrow(
      matchMessage(0, '"start"', 100, '"end"', 50),
    );
    expect(() => operationsOf(write.replace('250', '"soon"'))).toThrow(
      matchMessage(0, '"start"', 100, '"end"', '"soon"'),
    );
  });
});

describe('a CSV table of operations', () => {
  const rows = [
    ['Client', 'Op', 'Key', 'Value', 'Start', 'End'],
    ['1', 'write', 'x', '"a, ""b"";"', '100', '250'],
    ['2', 'read', 'x', '', '10', '20'],
    ['2', 'read', 'x', '"a, ""b"";"', '300', '400'],
    ['3', 'write', 'y', '7', '500', ''],
  ];
  const expected = operationsOf(
    [
      '{"client":2,"op":"read","key":"x","value":null,"start":10,"end":20}',
      '{"client":1,"op":"write","key":"x","value":"a, \\"b\\";","start":100,"end":250}',
      '{"client":2,"op":"read","key":"x","value":"a, \\"b\\";","start":300,"end":400}',
      '{"client":3,"op":"write","key":"y","value":7,"start":500}',
    ].join('\n'),
  );
  const plain = (operations: readonly Operation[]): unknown =>
    operations.map((operation) => ({ ...operation, line: 0, completeLine: 0 }));

  it.each([
    ['commas', ',', '\n', ''],
    ['semicolons, as a spreadsheet saves it', ';', '\r\n', '\ufeff'],
    ['tabs', '\t', '\r\n', '\ufeff'],
    ['a line that names the separator', ';', '\r\n', 'sep=;\r\n'],
  ])('is read with %s', (_, separator, end, before) => {
    const text = before + rows.map((cells) => cells.join(separator)).join(end) + end;
    expect(plain(operationsOf(text))).toEqual(plain(expected));
  });

  it('may have decimal commas in its times, unless they could separate thousands', () => {
    const text = 'client;op;value;start;end\n1;write;1;0,5;1,25\n2;read;1;1,5;1234,567\n';
    expect(operationsOf(text)).toEqual(operationsOf(text.replaceAll(',', '.')));
    expect(() => operationsOf(text.replace('1,25', '1,250'))).toThrow(/^line 2.*"1,250"/);
  });

  it('is read in the format of `export`, and errors give the line', () => {
    const exported =
      'operation,process,f,key,input,status,output,error,invoke_us,complete_us\r\n' +
      '0,0,write,"""x""",1,ok,null,,600000,642270\r\n1,1,read,"""x""",,ok,1,,662270,674643\r\n';
    expect(operationsOf(exported)).toMatchObject([
      { process: 0, f: 'write', key: 'x', input: 1, status: 'ok', line: 2 },
      { process: 1, f: 'read', key: 'x', output: 1, status: 'ok', line: 3 },
    ]);
    expect(() => operationsOf(exported.replace('674643', '1'))).toThrow(
      /^line 3.*"invoke_us" is 662270/,
    );
    expect(() => operationsOf('a,b,c\n1,2,3\n')).toThrow(matchMessage('client, op'));
  });
});
