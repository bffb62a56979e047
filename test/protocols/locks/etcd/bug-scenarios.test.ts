import { expect, it } from 'vitest';

import { etcd } from '../../../../src/protocols/locks/etcd/index.ts';
import { BUNDLED, readScenarioText } from '../../../bundled/bundled.ts';

const texts = BUNDLED.filter((name) => name.startsWith('etcd/')).map(readScenarioText);

it.each(etcd.bugs.map(({ id, caughtBy }) => ({ id, caughtBy })))(
  '$id has a scenario that expects a violation of one of its caughtBy properties',
  ({ id, caughtBy }) => {
    const text = texts.find((one) => one.includes(`\nbug: ${id}\n`))!;
    const declared = text.slice(text.indexOf('\nproperties:'));
    expect(caughtBy.some((name) => declared.includes(`${name}: violated`))).toBe(true);
  },
);
