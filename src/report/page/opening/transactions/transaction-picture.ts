import { formatCount, formatSeconds } from '../../../text/format.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { findOutages } from '../../model/outages.ts';
import { escapeControls, h, replace } from '../../view/dom.ts';
import type { CreatePicture, DrawContext } from '../picture.ts';
import { fitText, measureTextPx, svg, svgButton } from '../svg.ts';
import { chooseTransactions, findTransactions } from './find-transactions.ts';
import { findRequests, listFeaturedAudits } from './requests.ts';
import { buildSequence, type Sequence } from './sequence.ts';
import { mergeSteps, type Step } from './step.ts';

const MAX_STEPS = 44;
/** A run with so few is about its transactions, even if it has audits. */
const FEW_TRANSACTIONS = 3;
const MAX_CHOICES = 200;
const ROW_PX = 23;
const HEAD_PX = 50;
const TIME_PX = 64;
const MAX_LANE_PX = 200;
/** The share of the width that is kept for the remarks. */
const REMARK_SHARE = 0.24;

/** Draws one transaction as a sequence diagram, with its messages, its faults and its balances. */
export const createTransactionPicture: CreatePicture = (run) => {
  const all = run.model.data.head.bank === undefined ? [] : findTransactions(run.model);
  if (all.length === 0) return null;
  const [audit] =
    all.length > FEW_TRANSACTIONS && run.model.data.head.violationRow < 0
      ? listFeaturedAudits(run.model, findRequests(run.model, all))
      : [];
  const chosen =
    audit === undefined
      ? chooseTransactions(run.model, all)
      : [{ ...audit, names: [`audit by ${run.model.names[audit.operation.node]!}`] }];
  const others = all.filter((one) => chosen.length > 1 || one !== chosen[0]).slice(0, MAX_CHOICES);
  const choices = [chosen, ...others.map((one) => [one])];
  const picker = h(
    'select',
    {},
    ...choices.map((group) =>
      h(
        'option',
        {},
        escapeControls(
          group.map(({ names }) => names.slice(0, 3).join(', retried as ')).join(' and '),
        ),
      ),
    ),
  );
  return {
    label: 'Messages of a transaction',
    explanation: null,
    draw(context) {
      const box = h('div', { class: 'transaction-picture' });
      const redraw = (): void => {
        replace(
          box,
          new Diagram(run, buildSequence(run, choices[picker.selectedIndex]!), context).draw(),
        );
      };
      picker.onchange = redraw;
      redraw();
      return [h('label', {}, 'Transaction ', picker), box];
    },
  };
};

class Diagram {
  readonly #run: OpenRun;
  readonly #sequence: Sequence;
  readonly #context: DrawContext;
  readonly #lanePx: number;

  constructor(run: OpenRun, sequence: Sequence, context: DrawContext) {
    this.#run = run;
    this.#sequence = sequence;
    this.#context = context;
    this.#lanePx = Math.min(
      MAX_LANE_PX,
      (context.widthPx * (1 - REMARK_SHARE) - TIME_PX) / sequence.nodes.length,
    );
  }

  draw(): SVGElement {
    const { nodes, before, after } = this.#sequence;
    const steps = abridge(mergeSteps(this.#sequence.steps));
    const bottom = HEAD_PX + steps.length * ROW_PX + 4;
    return svg(
      'svg',
      { width: this.#context.widthPx, height: bottom + 22 },
      ...nodes.flatMap((node) => this.#drawLifeline(node, steps, bottom)),
      ...this.#drawBalances('before', before, HEAD_PX - 8),
      ...steps.map((step, index) => this.#drawStep(step, HEAD_PX + index * ROW_PX)),
      ...this.#drawBalances('after', after, bottom + 15),
    );
  }

  #x(node: number): number {
    return TIME_PX + (this.#sequence.nodes.indexOf(node) + 0.5) * this.#lanePx;
  }

  #drawLifeline(node: number, steps: readonly Step[], bottom: number): SVGElement[] {
    const { model, states } = this.#run;
    const x = this.#x(node);
    const name = model.names[node]!;
    const isClient = model.data.head.nodes[node]!.kind === 'client';
    const role = isClient
      ? 'client'
      : states.segments(node).find(({ look }) => look.tone === 'rest')?.look.role;
    const toY = (row: number): number =>
      Math.max(HEAD_PX, HEAD_PX + (steps.filter((step) => step.row <= row).length - 0.5) * ROW_PX);
    const outages = findOutages(model).filter((outage) => outage.node === node);
    return [
      svg('line', { class: 'lifeline', x1: x, x2: x, y1: HEAD_PX, y2: bottom }),
      ...outages.map(({ fromRow, toRow }) =>
        svg('line', { class: 'outage', x1: x, x2: x, y1: toY(fromRow), y2: toY(toRow) }),
      ),
      ...this.#drawBox(
        'name',
        x,
        4,
        role === undefined || role === name ? name : `${name} ${role}`,
      ),
    ];
  }

  #drawBox(className: string, x: number, y: number, whole: string): SVGElement[] {
    const text = fitText(whole, this.#lanePx - 14);
    const width = measureTextPx(text) + 12;
    return [
      svg('rect', { class: className, x: x - width / 2, y, width, height: 18, rx: 4 }),
      svg('text', { x, y: y + 13, 'text-anchor': 'middle' }, text),
    ];
  }

  #drawBalances(label: string, balances: ReadonlyMap<number, string>, y: number): SVGElement[] {
    if (balances.size === 0) return [];
    return [
      svg('text', { class: 'faint', x: TIME_PX - 6, y, 'text-anchor': 'end' }, label),
      ...[...balances].map(([node, text]) =>
        svg(
          'text',
          { class: 'amounts', x: this.#x(node), y, 'text-anchor': 'middle' },
          svg('title', {}, text),
          fitText(text, this.#lanePx - 6),
        ),
      ),
    ];
  }

  #drawStep(step: Step, y: number): SVGElement {
    const { kind, row, label, arrows, notes, remark } = step;
    const { widthPx, select } = this.#context;
    const { model } = this.#run;
    const remarkX = TIME_PX + this.#sequence.nodes.length * this.#lanePx + 4;
    const routes = arrows.map(({ from, to }) => `${model.names[from]!} to ${model.names[to]!}`);
    const button = svgButton(
      [...(notes.size > 0 ? notes.values() : [label]), ...routes, remark]
        .filter((text) => text !== '')
        .join(', '),
      () => {
        select(row);
      },
      svg('rect', { class: 'band', x: 0, y: y + 2, width: widthPx, height: ROW_PX - 2, rx: 4 }),
      svg(
        'text',
        { class: 'faint', x: TIME_PX - 6, y: y + 17, 'text-anchor': 'end' },
        formatSeconds(model.timeUs(row)),
      ),
      ...[...notes].flatMap(([node, text]) =>
        this.#drawBox(label === 'balance' ? 'balance' : 'note', this.#x(node), y + 4, text),
      ),
      ...(arrows.length > 0 ? this.#drawArrows(step, y + 19) : []),
      arrows.length + notes.size === 0 &&
        svg(
          'text',
          { class: 'event', x: TIME_PX + 8, y: y + 17 },
          fitText(label, widthPx - TIME_PX - 16),
        ),
      svg('text', { class: 'remark', x: remarkX, y: y + 17 }, fitText(remark, widthPx - remarkX)),
    );
    button.classList.add(kind);
    return button;
  }

  /** Each sender has a dot, and each receiver an arrowhead, or a cross if the message was lost. */
  #drawArrows({ kind, label, arrows }: Step, y: number): SVGElement[] {
    const shapes = arrows.flatMap(({ from, to }) => {
      const [start, end] = [this.#x(from), this.#x(to)];
      const back = end > start ? -8 : 8;
      const head =
        kind === 'lost' ? `m${back / 2} -4 l${back} 8 m0 -8 l${-back} 8` : `l${back} -3.5 v7 z`;
      return [
        svg('circle', { cx: start, cy: y, r: 2.5 }),
        svg('path', { d: `M${start} ${y} H${end + back} M${end} ${y} ${head}` }),
      ];
    });
    const count = Math.max(...arrows.map((arrow) => arrow.count));
    const ends = arrows.flatMap(({ from, to }) => [this.#x(from), this.#x(to)]);
    const [left, right] = [Math.min(...ends), Math.max(...ends)];
    const text = fitText(
      count > 1 ? `${label} ×${count}` : label,
      right - left + this.#lanePx / 2 - 18,
    );
    return [...shapes, svg('text', { class: 'label', x: left + 16, y: y - 4 }, text)];
  }
}

/** Leaves out the middle of a long sequence. */
function abridge(steps: readonly Step[]): readonly Step[] {
  if (steps.length <= MAX_STEPS + 1) return steps;
  const half = MAX_STEPS / 2;
  const label = `${formatCount(steps.length - MAX_STEPS, 'more row')}: select this one to see them in the timeline`;
  const gap: Step = {
    kind: 'message',
    row: steps[half]!.row,
    label,
    arrows: [],
    notes: new Map(),
    remark: '',
  };
  return [...steps.slice(0, half), gap, ...steps.slice(-half)];
}
