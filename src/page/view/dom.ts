// Overview: The report's DOM views, written without a framework. Each file mounts one part of the
// page, such as the header, the inspector or a tab, and subscribes to the store. All elements are
// built with `h()` from this file, which never parses HTML, so message contents cannot inject
// markup.

import type { Store } from '../app/store.ts';
type Child = Node | string | null | false;

interface Attributes {
  readonly [name: string]: string | number | boolean | null | ((event: never) => void);
}

/**
 * Creates an element. Function attributes such as `onclick` become listeners, and `null` and
 * `false` are skipped. String children are inserted as text and never parsed as HTML.
 */
export function h<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  attributes: Attributes = {},
  ...children: readonly Child[]
): HTMLElementTagNameMap[K] {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function')
      element.addEventListener(name.replace(/^on/, ''), value as unknown as EventListener);
    else if (value !== null && value !== false)
      element.setAttribute(name, value === true ? '' : String(value));
  }
  for (const child of children) if (child !== null && child !== false) element.append(child);
  return element;
}

/**
 * Wraps untrusted text in `<bdi>`, so that right-to-left characters cannot reorder the text around
 * it.
 */
export function isolateText(text: string): HTMLElement {
  return h('bdi', {}, escapeControls(text));
}

/** Replaces control characters and bidirectional overrides with `\uXXXX` escapes. */
export function escapeControls(text: string): string {
  return text.replaceAll(
    /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u200e\u200f\u202a-\u202e\u2066-\u2069]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Returns the element with this id, and throws if the template has none. */
export function byId(id: string): HTMLElement {
  const element = document.getElementById(id);
  if (element === null) throw new Error(`the page has no element "${id}"`);
  return element;
}

export function replace(parent: Element, ...children: readonly Child[]): void {
  parent.replaceChildren(...children.filter((child) => child !== null && child !== false));
}

/** Announces cursor moves to screen readers. */
export function mountLiveRegion(store: Store): void {
  const element = byId('live');
  store.listen((state, before) => {
    if (state.cursor === before.cursor || state.cursor < 0) return;
    const { model } = store.current;
    const event = model.data.rows.event[state.cursor]!;
    element.textContent = `event ${event} of ${model.data.head.events}, ${escapeControls(model.describe(state.cursor).slice(0, 200))}`;
  });
}

/** Shortens a text to `maxLength` characters and an ellipsis. */
export function clip(text: string, maxLength: number): string {
  return text.length > maxLength ? `${text.slice(0, maxLength)}…` : text;
}

/** Like {@link clip}, and also states the full length of a shortened text. */
export function clipAndCount(text: string, maxLength: number): string {
  return text.length > maxLength ? `${clip(text, maxLength)} (${text.length} characters)` : text;
}
