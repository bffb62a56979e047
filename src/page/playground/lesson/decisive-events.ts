// Finds the events that a claim names in a run.

import type { EventSelector } from '../../../search/index.ts';
import { Kind } from '../../../sim/index.ts';
import type { PictureEvent } from '../../pictures/live-picture.ts';
import { getLanguage, t, translate } from '../../texts/translate.ts';
import { getOriginalName, isOriginal, type OpenScenario } from '../engine/open-scenario.ts';
import { RANK, type Candidate } from './candidates.ts';
import { describeFaultStart, describeOperation } from './describe-event.ts';

interface Occurrence {
  readonly timeUs: number;
  readonly row: number;
  /** The actor, or the sender and the receiver. */
  readonly nodes: readonly number[];
  readonly fields: unknown;
  readonly describe: () => string;
}

const ROW_KINDS = { sent: Kind.SEND, delivered: Kind.DELIVER, dropped: Kind.DROP } as const;

/** An edited run may lack some of them, and its events keep their plain descriptions. */
export function findDecisiveEvents(
  scenario: OpenScenario,
  selectors: readonly EventSelector[],
  events: readonly PictureEvent[],
): Candidate[] {
  const { names } = scenario.run.model;
  const found: Candidate[] = [];
  for (const [index, selector] of selectors.entries()) {
    const { run, node, to, where = {}, text } = selector;
    if (run !== undefined && run !== getOriginalName(scenario)) continue;
    const match = listOccurrences(scenario, selector, events).find(
      ({ timeUs, nodes, fields }) =>
        timeUs >= (found.at(-1)?.timeUs ?? 0) &&
        [node, to].every((name, at) => name === undefined || name === names[nodes[at]!]) &&
        Object.entries(where).every(([path, value]) => readField(fields, path) === value),
    );
    if (match === undefined) continue;
    const { timeUs, row, nodes, fields } = match;
    const actors: Record<string, unknown> = { node: names[nodes[0]!], to: names[nodes[1]!] };
    const caption = (isOriginal(scenario) ? text : undefined)?.[getLanguage()].replaceAll(
      /\{([\w.]+)\}/g,
      (_, path: string) => String(actors[path] ?? readField(fields, path)),
    );
    const kind = `decisive:${index}`;
    found.push({
      kind,
      timeUs,
      row,
      nodes,
      text: caption ?? match.describe(),
      rank: RANK.decisive,
      isWritten: caption !== undefined,
    });
  }
  return found;
}

function readField(fields: unknown, path: string): unknown {
  return (
    path
      .split('.')
      .reduce((value, key) => (value as Record<string, unknown> | undefined)?.[key], fields) ?? null
  );
}

function listOccurrences(
  { marks, run: { model } }: OpenScenario,
  { kind, name }: EventSelector,
  events: readonly PictureEvent[],
): Occurrence[] {
  const { rows, head } = model.data;
  const create = (
    row: number,
    nodes: number[],
    fields: unknown,
    describe: () => string,
  ): Occurrence => ({ timeUs: model.timeUs(row), row, nodes, fields, describe });
  if (kind === 'picture')
    return events
      .filter((event) => event.kind === name)
      .map(({ timeUs, row = model.count, text }) => ({
        ...create(row, [rows.node[row] ?? -1], {}, () => text),
        timeUs,
      }));
  if (kind === 'mark')
    return marks
      .filter((mark) => mark.name === name)
      .map(({ row, node, detail, text = name }) =>
        create(row, [node], detail, () => translate(text)),
      );
  if (kind === 'fault')
    return head.faults
      .filter(({ id, startRow }) => id === name && startRow >= 0)
      .map((fault) =>
        create(fault.startRow, [...fault.targets], {}, () => describeFaultStart(model, fault)),
      );
  if (kind === 'completed')
    return head.operations
      .filter(({ f, completeRow }) => f === name && completeRow >= 0)
      .sort((a, b) => a.completeRow - b.completeRow)
      .map((one) => create(one.completeRow, [one.node], one, () => describeOperation(model, one)));
  return [...rows.kind.keys()]
    .filter((row) => rows.kind[row] === ROW_KINDS[kind] && model.messageType(row) === name)
    .map((row) => {
      const nodes = [rows.node[row]!, rows.peer[row]!];
      if (kind === 'delivered') nodes.reverse();
      const values = { name, from: model.names[nodes[0]!]!, to: model.names[nodes[1]!]! };
      return create(row, nodes, model.payload(row), () => {
        if (kind === 'dropped') return t('{name} from {from} does not reach {to}', values);
        return kind === 'sent'
          ? t('{from} sends {name} to {to}', values)
          : t('{to} receives {name} from {from}', values);
      });
    });
}
