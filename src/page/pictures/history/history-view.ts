import { buildLevelProblem } from '../../model/manual-order.ts';
import { LEVELS, RULES, type Level } from '../../model/orders/levels.ts';
import { PrefixVerdicts } from '../../model/orders/prefix-verdicts.ts';
import type { RunModel } from '../../model/run-model.ts';
import { t, translate } from '../../texts/translate.ts';
import { h, isolateText } from '../../view/dom.ts';
import type { Frame } from '../live-picture.ts';
import { Surface } from '../load/parts.ts';
import { explainLevel, explainOwnOrder, type Explanation } from './explain-level.ts';
import { readHistoryState, type HistoryState } from './history-model.ts';
import { drawOperationBars } from './operation-bars.ts';
import { listOperationsAt } from './operations.ts';

/** From this width on, the ladder stands beside the bars and states every rule. */
const MIN_WIDE_PX = 900;

/** Draws a history, and keeps the level and the order that the reader chose. */
export class HistoryView {
  readonly #model: RunModel;
  readonly #checker: PrefixVerdicts;
  readonly #surface = new Surface();
  readonly #topic: Level | undefined;
  #chosen: Level | undefined;
  /** Null unless the reader is trying an order. */
  #order: readonly number[] | null = null;
  #redraw: (() => void) | undefined;

  /** @param topic The level that the claim is about. */
  constructor(model: RunModel, topic: Level | undefined) {
    this.#model = model;
    this.#topic = topic;
    this.#checker = new PrefixVerdicts(model.data.head.operations, model.data.head.model!);
  }

  draw(host: HTMLElement, frame: Frame): void {
    this.#redraw = (): void => {
      this.draw(host, frame);
    };
    const { head } = this.#model.data;
    const started = listOperationsAt(head.operations, frame).length;
    this.#surface.update(
      host,
      frame,
      [started, this.#checker.countAt(frame), this.#chosen, this.#order],
      (root) => {
        const level = this.#chosen ?? this.#topic;
        this.#fill(root, readHistoryState(head, this.#checker, frame, frame.actors, level), frame);
      },
    );
  }

  #fill(root: HTMLElement, state: HistoryState, frame: Frame): void {
    const level = this.#chosen ?? this.#topic ?? state.weakestViolated ?? 'linearizable';
    const problem = buildLevelProblem(state.shown, this.#model.data.head.model!, level);
    // A causal order may put a stale read after the write that it missed, which looks impossible.
    const isSequential =
      level === 'causal' && state.verdicts.get('sequential')!.verdict === 'holds';
    const answer = explainLevel(
      isSequential
        ? buildLevelProblem(state.shown, this.#model.data.head.model!, 'sequential')
        : problem,
      state.verdicts.get(level)!,
    );
    const own =
      answer.isPartial === true
        ? undefined
        : this.#order?.filter((index) => problem.calls.has(index));
    const explanation = own === undefined ? answer : explainOwnOrder(problem, own);
    const isWide = frame.widthPx >= MIN_WIDE_PX;
    const ladder = h(
      'div',
      { class: 'history-ladder' },
      ...LEVELS.map((rung) => this.#drawRung(rung, state, rung === level, isWide)),
    );
    const body = h('div', {}, this.#drawExplanation(explanation, state, isWide ? null : level));
    root.append(h('div', { class: isWide ? 'history-wide' : null }, ladder, body));
    const pick = (index: number): void => {
      this.#order = own!.includes(index)
        ? own!.filter((other) => other !== index)
        : [...own!, index];
      this.#redraw?.();
    };
    const size = {
      widthPx: body.offsetWidth,
      heightPx: frame.heightPx - (isWide ? body : root).offsetHeight,
    };
    const options = { ...size, ...explanation, ...(own === undefined ? {} : { pick }) };
    body.prepend(drawOperationBars(this.#model, state.shown, frame, options));
  }

  #drawRung(
    level: Level,
    { verdicts }: HistoryState,
    isChosen: boolean,
    hasRule: boolean,
  ): HTMLElement {
    const { verdict } = verdicts.get(level)!;
    const names = {
      linearizable: t('Linearizable'),
      sequential: t('Sequential'),
      causal: t('Causal'),
    };
    const results = { holds: t('✓ holds'), violated: t('✗ violated'), undecided: t('not decided') };
    const onclick = (): void => {
      this.#chosen = level;
      this.#redraw?.();
    };
    return h(
      'button',
      { 'aria-pressed': String(isChosen), 'data-focus': level, 'data-verdict': verdict, onclick },
      h('b', {}, names[level]),
      ' ',
      h('strong', {}, results[verdict]),
      hasRule && h('span', {}, translate(RULES[level])),
    );
  }

  #drawExplanation(
    { text, reasons = [], isPartial = false }: Explanation,
    { shown, count }: HistoryState,
    rule: Level | null,
  ): HTMLElement {
    const onclick = (): void => {
      this.#order = this.#order === null ? [] : null;
      this.#redraw?.();
    };
    return h(
      'div',
      { class: 'history-text' },
      rule !== null &&
        h('p', { class: 'flow-note' }, t('Rule: {rule}', { rule: translate(RULES[rule]) })),
      h(
        'div',
        { 'data-testid': 'order-verdict', role: this.#order === null ? null : 'status' },
        h('b', {}, isolateText(text)),
        ...reasons.map((reason) => h('div', {}, reason)),
      ),
      h(
        'p',
        { class: 'flow-note' },
        h(
          'button',
          { 'data-focus': 'own order', hidden: isPartial, onclick },
          this.#order === null ? t('Try your own order') : t('Show the answer'),
        ),
        shown.length < count &&
          t('{shown} of {count} operations are shown. The verdicts cover all of them.', {
            shown: shown.length,
            count,
          }),
      ),
    );
  }
}
