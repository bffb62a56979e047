import { Kind } from '../../sim/index.ts';
import type { RunModel } from './run-model.ts';

/**
 * Returns the rows that match every term of the filter. A term is a node name (sender or receiver),
 * a kind such as `kind:drop`, or a substring of the row's description.
 */
export function filterRows(model: RunModel, filter: string): Int32Array {
  const terms = filter
    .toLowerCase()
    .split(/\s+/)
    .filter((term) => term !== '');
  const kinds = terms.filter((term) => term.startsWith('kind:')).map((term) => term.slice(5));
  const names = model.names.map((name) => name.toLowerCase());
  const nodes = terms.filter((term) => names.includes(term)).map((term) => names.indexOf(term));
  const texts = terms.filter((term) => !term.startsWith('kind:') && !names.includes(term));
  const { kind, node, peer } = model.data.rows;
  const found: number[] = [];
  for (let row = 0; row < model.count; row += 1) {
    const name = Kind.KIND_NAMES[kind[row]!] ?? '';
    if (!kinds.every((one) => name.startsWith(one))) continue;
    if (!nodes.every((one) => node[row] === one || peer[row] === one)) continue;
    const matches = (text: string): boolean =>
      name.includes(text) ||
      model.describe(row).toLowerCase().includes(text) ||
      describeInFull(model, row).includes(text);
    if (texts.every(matches)) found.push(row);
  }
  return Int32Array.from(found);
}

/** The steps write a nested field as `value=26`, so that form must match too. */
function describeInFull(model: RunModel, row: number): string {
  const text = model.describe(row, true).toLowerCase();
  return `${text} ${text.replaceAll(/"(\w+)":"?/g, '$1=')}`;
}
