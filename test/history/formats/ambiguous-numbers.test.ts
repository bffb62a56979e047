import { expect, it } from 'vitest';

import { check } from '../../../src/checker/index.ts';
import { parseHistory } from '../../../src/history/index.ts';

const verdictOf = (text: string | Uint8Array) => check(parseHistory(text).history).verdict;

/** Two writes and a read, with `|` between the cells. */
function table(rows: readonly string[], separator = ','): string {
  return ['client|op|key|value|start|end', ...rows].join('\n').replaceAll('|', separator);
}
const staleRead = (a: string, b: string): string =>
  table([`1|write|k|${a}|1|2`, `1|write|k|${b}|3|4`, `2|read|k|${a}|5|6`]);
const timed = (...[a, b, c, d]: string[]): string =>
  table([`1|write|k|a|${a}|${b}`, `2|read|k||${c}|${d}`], ';');

it.each([
  [staleRead('1.1', '1.10'), 'has both 1.1 and 1.10'],
  [staleRead('1e-999', '2e-999'), 'has both'],
  [staleRead('1.23457E+15', '1.23457E+15'), 'a spreadsheet has rounded'],
  [timed('1.79915E+12', '1.79915E+12', '1.79915E+12', '1.79915E+12'), 'a spreadsheet has rounded'],
  [staleRead('2', '2.000').replaceAll(',', ';'), 'may separate thousands'],
  [timed('100', '200', '1.100', '1.200'), 'may separate thousands'],
])('refuses %j', (text, message) => {
  expect(() => verdictOf(text)).toThrow(message);
});

it.each([
  [staleRead('12e4567', '98e7654'), 'violated'],
  [staleRead('1e3', '1000'), 'violated'],
  [staleRead('1.50', '2.50'), 'violated'],
  [table(['1|write|k|1|1|2', '2|read|k|1.0|3|4']), 'holds'],
  [table(['1|write|1.1|a|1|2', '1|write|1.10|b|3|4', '2|read|1.1|a|5|6']), 'holds'],
  [timed('5E-01', '2E+00', '1.2E+03', '1.3E+03'), 'violated'],
  [timed('0', '0.125', '1.100', '1.200'), 'violated'],
  [timed('1.100', '1.200', '2.100', '2.200'), 'violated'],
  [`#TYPE System.Management.Automation.PSCustomObject\n${staleRead('a', 'b')}`, 'violated'],
])('reads %j', (text, verdict) => {
  expect(verdictOf(text)).toBe(verdict);
});

const LINES = [
  '{"process":1,"type":"invoke","f":"write","value":1}\n{"process":1,"type":"ok","f":"write","value":1}\n',
  '{"process":2,"type":"invoke","f":"read"}\n{"process":2,"type":"ok","f":"read","value":null}\n',
];

const WHOLE = [
  '{"client":1,"op":"write","value":1,"start":1,"end":2}\n',
  '{"client":2,"op":"read","value":null,"start":3,"end":4}\n',
];

it.each([[LINES], [WHOLE]])('reads joined files that each have a byte-order mark', (files) => {
  expect(verdictOf(files.map((text) => `\ufeff${text}`).join(''))).toBe('violated');
});

it('names the encoding of UTF-16 without a byte-order mark', () => {
  expect(() => verdictOf(Buffer.from(LINES.join(''), 'utf16le'))).toThrow('UTF-16');
});
