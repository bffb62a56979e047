import { expect, it } from 'vitest';

import { listUserFrames } from '../../src/scenario/checks/exceptions.ts';

it.each(['/home/ada/shop', '/home/ada/first try', '/home/ada/shop (copy)'])(
  'a failure shows only the frames of the user code in %s',
  (folder) => {
    const engine = `${folder}/node_modules/splitbrain/dist/chunks/engine.js`;
    const frames = [
      `at setTimer (${engine}:1:1)`,
      `at client (${folder}/shop.test.js:68:18)`,
      'at runNextTicks (node:internal/process/task_queues:60:5)',
      `at NodeHost.deliver (${engine}:2:1)`,
      `at run (${folder}/shop.test.js:9:1)`,
    ];
    const error = Object.assign(new Error(), { stack: ['Error', ...frames].join('\n    ') });
    expect(listUserFrames(error)).toEqual([frames[1]]);
  },
);
