// Overview: The page of an open lesson: its heading, pictures, caption, player and controls.

import { t } from '../../texts/translate.ts';
import { escapeControls, h } from '../../view/dom.ts';
import {
  createMessageControls,
  createNodeControls,
  createPartitionControls,
} from '../controls/fault-controls.ts';
import { createPlayback } from '../controls/playback.ts';
import {
  createHistory,
  createRequestForm,
  createRunControls,
  createSearchButton,
} from '../controls/scenario-controls.ts';
import { createSettingControls } from '../controls/setting-controls.ts';
import { toggle } from '../controls/widgets.ts';
import type { Workbench } from '../workbench.ts';
import { createCaption } from './caption.ts';
import { createPanels, createViewTabs } from './panels.ts';

const CONTROLS = [
  createNodeControls,
  createPartitionControls,
  createRequestForm,
  createMessageControls,
  createSettingControls,
  createRunControls,
  createSearchButton,
  createHistory,
];

/** Creates the parts of the desk. The pictures come last, because they get the space that is left. */
export function createDesk(bench: Workbench): HTMLElement[] {
  const heading = createHeading(bench);
  const caption = createCaption(bench);
  const playback = createPlayback(bench);
  const controls = h(
    'div',
    { id: 'controls', class: 'box' },
    toggle(bench, t('Close'), 'hasControls'),
    ...CONTROLS.map((create) => create(bench)),
  );
  return [heading, createPanels(bench), caption, playback, controls];
}

function createHeading(bench: Workbench): HTMLElement {
  const title = h('h1', { 'data-testid': 'claim' });
  const lead = h('p', { 'data-testid': 'lead' });
  bench.watch(
    () => [bench.lesson],
    () => {
      const { lesson } = bench;
      title.textContent = escapeControls(lesson.heading);
      lead.textContent = escapeControls(lesson.lead);
    },
  );
  const tools = h(
    'div',
    { class: 'tools' },
    createViewTabs(bench),
    toggle(bench, t('Take over'), 'hasControls'),
    toggle(bench, t('Present'), 'isPresenting'),
  );
  return h('div', { id: 'heading' }, h('div', {}, title, lead), tools);
}
