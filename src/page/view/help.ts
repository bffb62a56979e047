import { KEYS } from '../app/keys.ts';
import { byId, h, replace } from './dom.ts';

/** Mounts the dialog that lists the keyboard shortcuts. */
export function mountHelp(): { readonly open: () => void; readonly close: () => boolean } {
  const dialog = byId('help') as HTMLDialogElement;
  replace(
    dialog,
    h('h2', {}, 'Keyboard shortcuts'),
    h(
      'dl',
      { class: 'keys' },
      ...KEYS.flatMap(({ label, description }) => [
        h('dt', {}, h('kbd', {}, label)),
        h('dd', {}, description),
      ]),
    ),
    h('p', {}, 'Drag the diagram to pan, scroll to zoom, and click an item to inspect it.'),
    h(
      'button',
      {
        onclick: () => {
          dialog.close();
        },
      },
      'Close',
    ),
  );
  return {
    open: () => {
      if (!dialog.open) dialog.showModal();
    },
    close: () => {
      const was = dialog.open;
      dialog.close();
      return was;
    },
  };
}
