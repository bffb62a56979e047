import { t, translate } from '../../texts/translate.ts';
import { h, replace } from '../../view/dom.ts';
import type { Setting } from '../settings.ts';
import type { Workbench } from '../workbench.ts';
import { group, setOptions } from './widgets.ts';

/** Creates a list for each setting that the reader can switch. */
export function createSettingControls(bench: Workbench): HTMLElement {
  const lists = h('div', { class: 'settings' });
  const element = group(t('Settings'), lists);
  const render = ({ name, current, choices }: Setting): HTMLElement => {
    const list = h('select', { name, 'aria-label': translate(name) });
    setOptions(list, [...new Set([...choices.keys(), current])], current);
    list.onchange = () => {
      bench.configure(`${name}: ${list.value}`, choices.get(list.value)!);
    };
    return h('label', {}, translate(name), list);
  };
  bench.watch(
    () => [bench.scenario, bench.error],
    () => {
      const focused = lists.querySelector<HTMLSelectElement>(':focus')?.name;
      replace(lists, ...bench.scenario.settings.map(render));
      if (focused !== undefined) lists.querySelector<HTMLElement>(`[name=${focused}]`)?.focus();
      element.hidden = bench.scenario.settings.length === 0;
    },
  );
  return element;
}
