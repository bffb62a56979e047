import type { MarkTexts } from '../../kit/protocol.ts';

export const lockMarkTexts: MarkTexts = {
  acquired: ['acquires a lock'],
  watching: ['waits for a lock'],
  writing: [
    'writes to the resource',
    'writes to the resource under lock {key}[ with fencing token {token}]',
  ],
  released: ['releases a lock', 'releases lock {key}'],
  lost: ['considers a lock lost', 'considers lock {key} lost'],
};
