import { labelMessage } from '../../model/message-label.ts';
import type { RunModel } from '../../model/run-model.ts';
import { svg } from '../svg.ts';
import { t } from '../../texts/translate.ts';
import { listFlights, type Flight } from '../../model/moment.ts';
import { NODE_RADIUS_PX, type Row, type Scene } from './scene.ts';
import { drawText } from './shapes.ts';

const MAX_FLIGHTS = 24;
/** The replies of Multi-Paxos do not all end in `Reply`. */
const REPLY_TYPE = /Reply$|^(?:Promise|Accepted|Refused|Learned)$/;

/** Draws the messages in flight as arcs beside the nodes. A row names its latest message. */
export function drawFlights(scene: Scene): SVGElement[] {
  const {
    cluster: { model },
    frame,
    rows,
    labelsPx,
  } = scene;
  const labels = new Map<Row, SVGElement>();
  const arcs = listFlights(model, frame)
    .slice(-MAX_FLIGHTS)
    .flatMap((flight) => {
      const [from, to] = [flight.from, flight.to].map((node) =>
        rows.find((row) => row.node === node),
      );
      if (from === undefined || to === undefined || from === to) return [];
      const [text, tone] = describeFlight(model, flight);
      // A leader talks to everyone at once, so the label stands at the other end.
      const end =
        !from.isServer || (to.isServer && REPLY_TYPE.test(model.messageType(flight.row)))
          ? from
          : to;
      if (labelsPx > 0)
        labels.set(end, drawText(labelsPx, end.centerY, text, `ended ${tone}`, labelsPx));
      return [drawArc(scene, flight, from.centerY, to.centerY, tone)];
    });
  return [...arcs, ...labels.values()];
}

function describeFlight(model: RunModel, { row, isLost }: Flight): [text: string, tone: string] {
  const { type, entries, voteGranted, success } = model.payload(row) as Readonly<
    Record<string, unknown>
  >;
  const tone =
    isLost || type === 'Refused' || voteGranted === false || success === false
      ? 'bad'
      : REPLY_TYPE.test(String(type))
        ? 'good'
        : 'strong';
  if (Array.isArray(entries) && entries.length === 0) return [t('heartbeat'), tone];
  if (voteGranted !== undefined)
    return [voteGranted === true ? t('vote granted') : t('vote refused'), tone];
  if (success !== undefined) return [success === true ? t('accepted') : t('rejected'), tone];
  return [String(type), tone];
}

function drawArc(
  { cluster, frame, nodeX, labelsPx }: Scene,
  flight: Flight,
  fromY: number,
  toY: number,
  tone: string,
): SVGElement {
  const x = nodeX - NODE_RADIUS_PX - 3;
  const bendPx = (x - labelsPx - 4) * Math.min(1.3, 0.6 + Math.abs(toY - fromY) / 400);
  const elapsed = (frame.timeUs - flight.startUs) / Math.max(1, flight.endUs - flight.startUs);
  // The dot stays clear of both nodes, and a lost message gets halfway.
  const share = 0.12 + elapsed * (flight.isLost ? 0.38 : 0.76);
  const cx = x - 3 * bendPx * share * (1 - share);
  const cy = fromY + (toY - fromY) * share * share * (3 - 2 * share);
  const arc = svg(
    'g',
    { class: `transit ${tone}${flight.isLost ? ' dropped' : ''}` },
    svg('title', {}, labelMessage(cluster.model, flight.row)),
    svg('path', {
      d: `M${x} ${fromY}C${x - bendPx} ${fromY} ${x - bendPx} ${toY} ${x} ${toY}${flight.isLost ? '' : 'm-6 -5l6 5l-6 5'}`,
    }),
    svg('circle', { cx, cy, r: 5.5 }),
  );
  arc.addEventListener('pointerdown', () => {
    frame.select(flight.from, flight);
  });
  return arc;
}
