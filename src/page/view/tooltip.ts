import { byId, escapeControls } from './dom.ts';

const MAX_CHARACTERS = 600;

/** Shows a tooltip next to the pointer. */
export function showTooltip(text: string, event: PointerEvent): void {
  const tooltip = byId('tooltip');
  const shown = escapeControls(text);
  tooltip.textContent =
    shown.length > MAX_CHARACTERS
      ? `${shown.slice(0, MAX_CHARACTERS)}… (${shown.length} characters)`
      : shown;
  tooltip.hidden = false;
  const { innerWidth, innerHeight } = window;
  const { offsetWidth, offsetHeight } = tooltip;
  const x = Math.min(event.clientX + 14, innerWidth - offsetWidth - 8);
  const y =
    event.clientY + 16 + offsetHeight > innerHeight
      ? event.clientY - offsetHeight - 10
      : event.clientY + 16;
  tooltip.style.transform = `translate(${Math.max(4, x)}px, ${Math.max(4, y)}px)`;
}

export function hideTooltip(): void {
  byId('tooltip').hidden = true;
}
