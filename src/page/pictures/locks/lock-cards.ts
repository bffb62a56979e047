// The cards that the pictures of all lock services share.

import { isUnsafe } from './lock-activity.ts';
import { t, translate } from '../../texts/translate.ts';
import { getBottom, splitRow, type Box, type Line, type Sketch } from '../sketch/sketch.ts';
import { describeWrite } from './lock-events.ts';
import type { ClientState, LockModel } from './lock-model.ts';
import { listFlights } from '../../model/moment.ts';
import type { Cursor } from '../../model/cursor.ts';

export const MAX_CLIENT_PX = 270;
/** A narrower tile has no room for a name. */
export const MIN_NAMED_PX = 34;
const MAX_PITCH_PX = 100;

export function getClientColor({ role, hold, wait, isMistaken }: ClientState): string {
  if (hold !== undefined && hold.fromUs === hold.toUs && hold.fromUs === wait?.toUs) return 'red';
  return isMistaken ? 'red' : { holder: 'blue', waiter: 'amber', idle: '' }[role];
}

function describeClient({ role, hold, wait, isMistaken }: ClientState): string {
  if (role === 'holder')
    return isMistaken
      ? t('believes it holds {key}', { key: hold!.key })
      : t('holds lock {key}', { key: hold!.key });
  if (wait === undefined) return t('holds no lock');
  const { key, isGranted } = wait;
  if (role === 'waiter') return t('waits for lock {key}', { key });
  if (isGranted && hold?.fromUs === hold?.toUs) return t('took {key} with no validity', { key });
  return isGranted ? t('no longer holds {key}', { key }) : t('did not get lock {key}', { key });
}

export function drawClient(
  sketch: Sketch,
  locks: LockModel,
  node: number,
  box: Box,
  details: readonly Line[],
): void {
  const shown = locks.readShown(node, sketch.frame);
  // Only the text of a card may be about another lock, because only the text can name it.
  const state = shown.role === 'idle' ? locks.readClient(node, sketch.frame) : shown;
  const isWriting = listFlights(sketch.model, sketch.frame).some(
    ({ from, to, row }) =>
      from === node && to === locks.resource && sketch.model.messageType(row) === 'ResourceWrite',
  );
  // A belief ends when the write leaves, but the write still rests on it.
  const { validUntilUs = Infinity, toUs = 0 } = state.hold ?? {};
  const isLate = isWriting && validUntilUs < toUs && validUntilUs <= sketch.frame.timeUs;
  const classes = isLate ? 'red' : getClientColor(shown);
  const { x, y } = getBottom(box);
  if (isWriting && !locks.isCrowded && state.hold === shown.hold)
    sketch.arrow({ x, y }, { x, y: y + 11 }, classes);
  const token = state.role === 'holder' ? state.hold!.token : null;
  const lines: Line[] = [
    [describeClient(isLate ? { ...state, role: 'holder', isMistaken: true } : state), classes],
    ...(isWriting ? [[t('its write is on its way'), classes] as const] : []),
    ...details,
    [token === null ? '' : t('fencing token {token}', { token })],
  ];
  sketch.card(box, {
    node,
    role: shown.role,
    classes,
    lines,
    ...(box.width < MIN_NAMED_PX && { title: '' }),
  });
}

/** Returns the largest tiles of which `count` fit into an area, row by row. */
export function layOutTiles(area: Box, count: number): Box[] {
  const [aspect, fill] = [0.62, 0.76];
  let columns = Math.ceil(area.width / MAX_PITCH_PX);
  while ((Math.ceil(count / columns) * aspect * area.width) / columns > Math.max(1, area.height))
    columns += 1;
  const pitch = area.width / columns;
  return Array.from({ length: count }, (_, index) => ({
    x: area.x + ((index % columns) + 0.2) * pitch,
    y: area.y + Math.floor(index / columns) * pitch * aspect,
    width: pitch * fill,
    height: pitch * aspect * 0.8,
  }));
}

export function layOutClients({ clients, isCrowded }: LockModel, area: Box): Box[] {
  return isCrowded
    ? layOutTiles(area, clients.length).map((box) => ({ ...box, height: Math.min(26, box.height) }))
    : splitRow(area, clients.length, MAX_CLIENT_PX);
}

/** Draws the servers of a replicated service, without their logs. */
export function drawEnsemble(sketch: Sketch, { run }: LockModel, nodes: readonly number[]): void {
  const { row } = sketch.frame;
  for (const [index, box] of splitRow(sketch.row(6, 26), nodes.length, 160).entries()) {
    const node = nodes[index]!;
    const { role } = run.states.at(node, row).look;
    sketch.card(box, {
      node,
      role,
      ...(box.width > 120 && { title: `${run.model.names[node]!} · ${translate(role)}` }),
    });
  }
}

/** Draws the protected counter and what became of the latest write. */
export function drawResource(sketch: Sketch, locks: LockModel, y: number): void {
  const { timeUs } = sketch.frame;
  const write = locks.findLock(timeUs)?.writes.findLast(({ atUs }) => atUs <= timeUs);
  const classes = write?.outcome === 'refused' ? 'green' : write && isUnsafe(write) ? 'red' : '';
  const box = splitRow(sketch.row(y, 44), 1, 2 * MAX_CLIENT_PX)[0]!;
  const title = describeCounter(locks, sketch.frame);
  const line: Line =
    write === undefined
      ? [t('the resource that the lock protects'), 'muted']
      : [describeWrite(sketch.model.names, write), classes];
  if (locks.resource === undefined) {
    sketch.rect(box, `tile ${classes}`, 6);
    sketch.lines(box, [[title, 'strong'], line]);
  } else
    sketch.card(box, { node: locks.resource, role: 'resource', classes, title, lines: [line] });
}

export function describeCounter(locks: LockModel, { timeUs, row }: Cursor): string {
  const { model, states } = locks.run;
  const { key = 'x', writes = [] } = locks.findLock(timeUs) ?? {};
  if (locks.resource === undefined) {
    const applied = writes.findLast(({ atUs, outcome }) => atUs <= timeUs && outcome !== 'refused');
    return t("the test's counter · {key} = {value}", { key, value: applied?.value ?? 0 });
  }
  const { value = 0, maxToken = 0 } = (states.at(locks.resource, row).fields[key] ??
    {}) as Readonly<Record<string, number | undefined>>;
  const token = maxToken > 0 ? ` · ${t('highest token {token}', { token: maxToken })}` : '';
  return `${model.names[locks.resource]!} · ${key} = ${value}${token}`;
}
