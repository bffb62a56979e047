import { meaningOf } from '../../protocols/kit/config/config-table.ts';
import { modelNameOf, type Figure, type ProtocolDefinition } from '../../protocols/kit/protocol.ts';
import { figureTableOf } from '../../scenario/metrics/run-figures.ts';
import { alignLeft } from '../../util/text/table.ts';
import { wrap } from './format.ts';
import { displayConfigKeys, displayName } from '../../util/aliases.ts';

const WIDTH = 80;
const LABELS = 17;

/**
 * Describes a protocol for `list --protocols`: its operations, marks, message types, config keys
 * and metrics.
 */
export function protocolText(protocol: ProtocolDefinition): readonly string[] {
  const { name, operations, marks, messageTypes, configTable, configKeys, product } = protocol;
  const model = modelNameOf(protocol);
  return [
    `${name}   ${model === null ? 'checked by its invariants' : `checked with the ${model} model`}`,
    ...(product === undefined
      ? []
      : [...labelled('simulates', product.says), ...labelled('omits', product.lacks)]),
    ...labelled('operations', operations.join(', ')),
    ...labelled('marks', marks.join(', ')),
    ...labelled('message types', messageTypes.join(', ')),
    ...labelled('config', 'key: default (allowed values)'),
    ...(configTable === undefined
      ? Object.entries(configKeys).flatMap(([key, meaning]) =>
          entry(displayConfigKeys(key), displayConfigKeys(meaning)),
        )
      : Object.entries(configTable).flatMap(([key, row]) =>
          entry(
            displayConfigKeys(`${key}: ${row.preset} (${row.type})`),
            displayConfigKeys(meaningOf(row)),
          ),
        )),
    ...figureRows(protocol),
  ];
}

/** Lists the metrics that `require: metrics:` can set limits on. */
function figureRows(protocol: ProtocolDefinition): readonly string[] {
  const table = figureTableOf(protocol);
  if (table.length === 0) return [];
  return [
    ...labelled('metrics', '`run -v` prints them, and `require: metrics:` sets limits on them'),
    ...table.flatMap(({ name, unit, sentence }) =>
      entry(`${displayName(name)} (${figureUnit(unit)})`, sentence),
    ),
  ];
}

/** Returns the display name of a unit. */
export function figureUnit(unit: Figure['unit']): string {
  return unit === 'us' ? 'duration' : unit;
}

function labelled(label: string, text: string): readonly string[] {
  return wrap(text, WIDTH - LABELS, '').map(
    (line, at) => `${at === 0 ? alignLeft(`  ${label}`, LABELS) : ' '.repeat(LABELS)}${line}`,
  );
}

function entry(head: string, text: string): readonly string[] {
  return [
    ...wrap(head, WIDTH - 4, '  ').map((line) => `    ${line}`),
    ...wrap(text, WIDTH - 8, '').map((line) => `        ${line}`),
  ];
}
