import { formatLength } from './lock-activity.ts';
import { t } from '../../texts/translate.ts';
import { isActive } from '../sketch/outage.ts';
import {
  getBottom,
  splitRow,
  type Box,
  type Line,
  type Point,
  type Sketch,
} from '../sketch/sketch.ts';
import type { Attempt, Vote } from './attempts.ts';
import { getRemainingUs, type Lease } from './leases.ts';
import { drawClient, drawResource, layOutClients } from './lock-cards.ts';
import type { LockModel } from './lock-model.ts';
import { hasHappened, type Cursor } from '../../model/cursor.ts';

interface Redlock {
  readonly locks: LockModel;
  readonly leases: readonly Lease[];
  readonly attempts: ReadonlyMap<string, Attempt>;
}

/** Without amber, which means waiting. */
const OWNER_COLORS = ['color-0', 'color-2', 'color-3'];
const MIN_WORDY_PX = 100;

/** Draws the Redis nodes, the votes, the clients and the resource from top to bottom. */
export function drawRedlock(sketch: Sketch, redlock: Redlock, heightPx: number): void {
  const { locks, attempts } = redlock;
  const { timeUs, row } = sketch.frame;
  const servers = splitRow(sketch.row(6, 74), locks.servers.length, 170);
  const clients = layOutClients(locks, sketch.row(heightPx - 150, 95));
  for (const [index, node] of locks.servers.entries())
    drawServer(sketch, redlock, node, servers[index]!);
  const begun = [...attempts.values()].filter(({ votes }) => votes[0]!.askedRow <= row);
  const lock = locks.findLock(timeUs);
  const latest = locks.isCrowded ? undefined : begun.findLast(({ key }) => key === lock?.key);
  const longestWait = lock?.waits.find((wait) => isActive(wait, timeUs));
  for (const [index, client] of locks.clients.entries()) {
    const attempt = begun.findLast((other) => other.client === client);
    // A fair lock asks a node repeatedly within one attempt.
    const votes = locks.servers.flatMap(
      (node) => attempt?.votes.findLast((vote) => vote.node === node && vote.askedRow <= row) ?? [],
    );
    const box = clients[index]!;
    const { role, wait, hold } = locks.readClient(client, sketch.frame);
    const isReleased = role === 'idle' && wait?.isGranted === true && hold?.fromUs !== timeUs;
    if (attempt === latest && !isReleased)
      for (const vote of votes) {
        const position = locks.servers.indexOf(vote.node);
        const port = { y: box.y, x: box.x + (box.width * (position + 0.5)) / servers.length };
        drawVote(sketch, vote, port, getBottom(servers[position]!));
      }
    const details =
      attempt === undefined ? [] : describeAttempt(locks, { ...attempt, votes }, sketch.frame);
    drawClient(sketch, locks, client, box, details);
    // The tiles of a crowd have no room for details.
    if (locks.isCrowded && client === longestWait?.client) {
      const title = t('{client} has waited longest for {key}', {
        client: sketch.model.names[client]!,
        key: longestWait.key,
      });
      sketch.lines(sketch.row(82, clients[0]!.y - 82), [[title, 'amber'], ...details]);
    }
  }
  drawResource(sketch, locks, heightPx - 44);
}

function formatLeft(leftUs: number): string {
  return leftUs === Infinity ? '∞' : formatLength({ fromUs: 0, toUs: leftUs });
}

function drawServer(
  sketch: Sketch,
  { locks, leases, attempts }: Redlock,
  node: number,
  box: Box,
): void {
  const { model, states } = locks.run;
  const { timeUs, row } = sketch.frame;
  const key = locks.findLock(timeUs)?.key;
  const { role } = states.at(node, row).look;
  const lease = leases.findLast(
    (other) => other.node === node && other.key === key && other.fromRow <= row,
  );
  const isWordy = box.width >= MIN_WORDY_PX;
  if (lease === undefined || hasHappened(sketch.frame, lease.toUs, lease.toRow)) {
    sketch.card(box, {
      node,
      role,
      lines: [
        lease?.isExpired === true
          ? [t('ran out'), 'red']
          : [
              isWordy && key !== undefined ? t('no lease on {key}', { key }) : t('no lease'),
              'muted',
            ],
      ],
    });
    return;
  }
  const owner = attempts.get(lease.value)?.client ?? -1;
  const client = model.names[owner] ?? '?';
  const classes = OWNER_COLORS[locks.clients.indexOf(owner) % OWNER_COLORS.length] ?? 'muted';
  const leftUs = getRemainingUs(model, lease, timeUs);
  const time = formatLeft(leftUs);
  sketch.card(box, {
    node,
    role,
    classes,
    lines: isWordy
      ? [[t('{key} leased to {client}', { key: lease.key, client })], [t('TTL {time}', { time })]]
      : [[client], [time]],
  });
  const bar = { x: box.x + 7, y: box.y + box.height - 14, width: box.width - 14, height: 7 };
  const share =
    leftUs === Infinity ? 1 : Math.min(1, leftUs / getRemainingUs(model, lease, lease.fromUs));
  sketch.rect(bar, 'rule');
  sketch.rect({ ...bar, width: bar.width * share }, classes);
}

function drawVote(
  sketch: Sketch,
  { settledRow, outcome }: Vote,
  client: Point,
  server: Point,
): void {
  const middle = { x: (client.x + server.x) / 2, y: (client.y + server.y) / 2 };
  if (sketch.frame.row < settledRow) sketch.arrow(client, server, 'dashed');
  else if (outcome === 'yes' || outcome === 'no')
    sketch.arrow(server, client, outcome === 'yes' ? 'green' : 'red thin');
  else sketch.arrow(outcome === 'request lost' ? client : server, middle, 'red dashed', true);
}

/** Returns the votes against the quorum, and the validity or the reason for giving up. */
function describeAttempt(locks: LockModel, attempt: Attempt, cursor: Cursor): Line[] {
  const { timeUs, row } = cursor;
  const { model, states } = locks.run;
  const { votesNeeded = 0, validityUs } = states.at(attempt.client, row).fields as Readonly<
    Record<string, number | undefined>
  >;
  const result =
    attempt.result !== undefined && attempt.result.row <= row ? attempt.result : undefined;
  const votes =
    result?.votes ??
    attempt.votes.filter(({ outcome, settledRow }) => outcome === 'yes' && settledRow <= row)
      .length;
  const count: Line = [
    t('votes: {votes}, needed: {needed}', { votes, needed: votesNeeded }),
    votes >= votesNeeded ? 'green' : '',
  ];
  if (result?.reason !== undefined)
    return [
      count,
      [result.reason === 'too late' ? t('too late: no validity left') : t('too few votes'), 'red'],
    ];
  if (result === undefined)
    return locks.readClient(attempt.client, cursor).role === 'waiter'
      ? [count, [describeWait(model.names, attempt, row), 'amber']]
      : [count];
  if (validityUs === undefined) return [count];
  const leftUs = result.atUs + validityUs - timeUs;
  return [
    count,
    leftUs > 0
      ? [t('valid for {time}', { time: formatLeft(leftUs) })]
      : [t('validity has run out'), 'red'],
  ];
}

/** Says what an undecided attempt is waiting for. */
function describeWait(names: readonly string[], { votes }: Attempt, row: number): string {
  const silent = votes.filter(
    ({ outcome, settledRow }) => settledRow > row || (outcome !== 'yes' && outcome !== 'no'),
  );
  return silent.length > 0
    ? t('no reply from {nodes}', { nodes: silent.map(({ node }) => names[node]!).join(' ') })
    : t('all replied, {count} refused', {
        count: votes.filter(({ outcome }) => outcome === 'no').length,
      });
}
