import { escapeControls, h, replace } from '../../view/dom.ts';
import type { Workbench } from '../workbench.ts';

export function button(
  label: string,
  onclick: () => void,
  title: string | null = null,
): HTMLButtonElement {
  const element = h('button', { type: 'button', title }, label);
  element.onclick = () => {
    if (element.getAttribute('aria-disabled') !== 'true') onclick();
  };
  return element;
}

/** A `disabled` button would lose the keyboard focus as soon as its action is done. */
export function setEnabled(element: HTMLButtonElement, isEnabled: boolean): void {
  element.setAttribute('aria-disabled', String(!isEnabled));
}

/** Replaces the options of a list, and keeps its selection if that is still one of them. */
export function setOptions(
  list: HTMLSelectElement,
  values: readonly string[],
  selected: string = list.value,
): void {
  replace(
    list,
    ...values.map((value) =>
      h('option', { value, selected: value === selected }, escapeControls(value)),
    ),
  );
}

export function group(title: string, ...rows: readonly HTMLElement[]): HTMLElement {
  return h('fieldset', { 'aria-label': title }, h('h3', {}, title), ...rows);
}

export function bar(...children: readonly (HTMLElement | string)[]): HTMLElement {
  return h('div', { class: 'bar' }, ...children);
}

/** Creates a button that switches a part of the page on and off. */
export function toggle(
  bench: Workbench,
  label: string,
  part: 'hasControls' | 'hasReport' | 'isPresenting',
): HTMLElement {
  const element = button(label, () => {
    bench.set({ [part]: !bench[part] });
  });
  bench.watch(
    () => [bench[part]],
    () => {
      element.setAttribute('aria-pressed', String(bench[part]));
    },
  );
  return element;
}
