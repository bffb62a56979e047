import {
  describeRow,
  getModelName,
  type Figure,
  type ProtocolDefinition,
} from '../../protocols/index.ts';
import { listMetricDefinitions, type RunSubject } from '../../scenario/index.ts';
import { formatTable, alignLeft, measureWidest } from '../../util/index.ts';
import { wrap, wrapAfterLabel } from './format.ts';

const WIDTH = 80;
const LABELS = 17;

/** Lists each protocol with its model and operations. */
export function formatProtocolList(protocols: readonly ProtocolDefinition[]): string[] {
  const labels = formatTable([
    ['protocol', 'checked with'],
    ...protocols.map((one) => [one.name, getModelName(one) ?? 'invariants']),
  ]);
  const texts = ['operations', ...protocols.map(({ operations }) => operations.join(', '))];
  return [
    ...labels.flatMap((label, index) =>
      wrapAfterLabel(alignLeft(label, measureWidest(labels) + 2), texts[index]!, WIDTH),
    ),
    '',
    '`splitbrain list --protocols NAME` shows its config keys, marks and metrics.',
  ];
}

/**
 * Describes a protocol for `list --protocols NAME`: its operations, marks, message types, config keys
 * and metrics.
 */
export function formatProtocol(protocol: RunSubject): readonly string[] {
  const { name, operations, marks, messageTypes, options, configKeys, product } = protocol;
  const model = getModelName(protocol);
  return [
    `${name}   ${model === null ? 'checked by its invariants' : `checked with the ${model} model`}`,
    ...(product === undefined
      ? []
      : [
          ...formatLabelled('simulates', product.description),
          ...formatLabelled('omits', product.lacks),
        ]),
    ...formatLabelled('operations', operations.join(', ')),
    ...formatLabelled('marks', marks.join(', ')),
    ...formatLabelled('message types', messageTypes.join(', ')),
    ...formatLabelled('config', 'key: default (allowed values)'),
    ...(options === undefined
      ? Object.entries(configKeys).flatMap(([key, meaning]) => formatEntry(key, meaning))
      : Object.entries(options).flatMap(([key, row]) =>
          formatEntry(`${key}: ${row.preset} (${row.type})`, describeRow(row)),
        )),
    ...formatMetricRows(protocol),
  ];
}

/** Lists the metrics that `require: metrics:` can set limits on. */
function formatMetricRows(protocol: ProtocolDefinition): readonly string[] {
  const table = listMetricDefinitions(protocol);
  if (table.length === 0) return [];
  return [
    ...formatLabelled(
      'metrics',
      '`run -v` prints them, and `require: metrics:` sets limits on them',
    ),
    ...table.flatMap(({ name, unit, sentence }) =>
      formatEntry(`${name} (${formatMetricUnit(unit)})`, sentence),
    ),
  ];
}

/** Returns the display name of a unit. */
export function formatMetricUnit(unit: Figure['unit']): string {
  return unit === 'us' ? 'duration' : unit;
}

function formatLabelled(label: string, text: string): readonly string[] {
  return wrap(text, WIDTH - LABELS, '').map(
    (line, at) => `${at === 0 ? alignLeft(`  ${label}`, LABELS) : ' '.repeat(LABELS)}${line}`,
  );
}

function formatEntry(head: string, text: string): readonly string[] {
  return [
    ...wrap(head, WIDTH - 4, '  ').map((line) => `    ${line}`),
    ...wrap(text, WIDTH - 8, '').map((line) => `        ${line}`),
  ];
}
