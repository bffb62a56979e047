import { h, replace } from './dom.ts';

/** Replaces the page with an error message and advice on how to fix it. */
export function showFailure(error: unknown): void {
  const message = error instanceof Error ? error.message : String(error);
  replace(
    document.body,
    h(
      'main',
      { class: 'failure', role: 'alert', 'data-testid': 'failure' },
      h('h1', {}, 'This report cannot be shown'),
      h('p', {}, message),
      h(
        'p',
        {},
        'Regenerate it with ',
        h('code', {}, 'splitbrain report <run>'),
        '. If you copied the file, check that the copy is complete.',
      ),
    ),
  );
}
