import { byId } from '../view/dom.ts';

/**
 * Copies text to the clipboard. A page opened from a file may lack permission, and then shows the
 * text instead.
 */
export async function copyText(text: string): Promise<void> {
  const status = byId('live');
  try {
    await navigator.clipboard.writeText(text);
    status.textContent = 'copied';
    flash('copied');
  } catch {
    flash(text);
  }
}

const FLASH_MS = 4_000;

/** Shows the text briefly and selects it, so that the user can copy it by hand. */
function flash(text: string): void {
  const element = byId('flash');
  element.textContent = text;
  element.hidden = false;
  getSelection()?.selectAllChildren(element);
  setTimeout(() => {
    element.hidden = true;
  }, FLASH_MS);
}
