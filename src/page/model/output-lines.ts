import { Kind } from '../../sim/index.ts';
import type { RunModel } from './run-model.ts';

/** The escape sequences that color terminal output. */
const COLOR_CODES = /\u001b\[[\d;]*[A-Za-z]/g;

/** A line that a process printed, or a fault, exit or restart between such lines. */
export interface OutputLine {
  readonly row: number;
  readonly kind: 'output' | 'fault' | 'process';
  /** Empty for a fault. */
  readonly node: string;
  readonly text: string;
}

/** Lists the stdout and stderr of all processes in the order of the run. */
export function listOutputLines(model: RunModel): OutputLine[] {
  const { rows, head } = model.data;
  const faults = new Map<number, string>();
  for (const { text, label, startRow, endRow } of head.faults) {
    faults.set(startRow, text);
    faults.set(endRow, `end of ${label}`);
  }
  const lines: OutputLine[] = [];
  for (let row = 0; row < model.count; row += 1) {
    const kind = rows.kind[row];
    const node = model.names[rows.node[row]!] ?? '';
    const isService = head.nodes[rows.node[row]!]?.kind === 'server';
    if (kind === Kind.PRINT) {
      const text = String(model.payload(row)).replaceAll(COLOR_CODES, '').trimEnd();
      lines.push({ row, kind: 'output', node, text });
    } else if (faults.has(row))
      lines.push({ row, kind: 'fault', node: '', text: faults.get(row)! });
    else if (isService && (kind === Kind.CRASH || (kind === Kind.START && rows.a[row]! > 1)))
      lines.push({ row, kind: 'process', node, text: model.describe(row) });
  }
  return lines;
}

/**
 * Keeps the lines of one node (or of all, if `node` is empty) that contain every word of `query` in
 * any letter case. Faults always stay, because they explain the lines around them.
 */
export function filterOutputLines(
  lines: readonly OutputLine[],
  node: string,
  query: string,
): OutputLine[] {
  const words = query.toLowerCase().split(/\s+/);
  return lines.filter((line) => {
    if (line.kind === 'fault') return true;
    const text = line.text.toLowerCase();
    return (node === '' || line.node === node) && words.every((word) => text.includes(word));
  });
}
