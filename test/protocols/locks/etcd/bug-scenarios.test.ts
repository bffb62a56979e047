import { expect, it } from 'vitest';

import { etcd } from '../../../../src/protocols/locks/etcd/index.ts';
import { BUNDLED, textOf } from '../../../bundled/bundled.ts';

const texts = BUNDLED.filter((name) => name.startsWith('etcd/')).map(textOf);

it.each(etcd.bugs.map(({ id, caughtBy }) => ({ id, caughtBy })))(
  '$id has a scenario that expects a violation of one of its caughtBy properties',
  ({ id, caughtBy }) => {
    const own = texts.find((text) => text.includes(`\nbug: ${id}\n`))!;
    const declared = own.slice(own.indexOf('\nproperties:'));
    expect(caughtBy.some((name) => declared.includes(`${name}: violated`))).toBe(true);
  },
);
