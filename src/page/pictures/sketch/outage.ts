import { getOrCreate } from '../../../util/index.ts';
import { findOutages, type Outage } from '../../model/outages.ts';
import type { RunModel } from '../../model/run-model.ts';
import type { Span } from '../locks/lock-activity.ts';

const outages = new WeakMap<RunModel, readonly (Outage & Span)[]>();

export function isActive({ fromUs, toUs }: Span, timeUs: number): boolean {
  return fromUs <= timeUs && timeUs < toUs;
}

export function listOutages(model: RunModel, node: number): (Outage & Span)[] {
  return getOrCreate(outages, model, () =>
    findOutages(model).map((outage) => ({
      ...outage,
      fromUs: model.timeUs(outage.fromRow),
      toUs: outage.toRow < model.count ? model.timeUs(outage.toRow) : Infinity,
    })),
  ).filter((outage) => outage.node === node);
}

export function findOutageAt(
  model: RunModel,
  node: number,
  row: number,
): Outage['kind'] | undefined {
  return listOutages(model, node).find(({ fromRow, toRow }) => fromRow <= row && row < toRow)?.kind;
}
