import type { MarkTexts } from '../../kit/protocol.ts';

export const markTexts: MarkTexts = {
  acting: ['starts a saga', 'starts saga {gid}'],
  'timed-out': ['reaches the global timeout', 'reaches the global timeout of saga {gid}'],
  compensating: ['compensates a saga', 'starts to compensate saga {gid}'],
  ended: ['ends a saga', 'ends saga {gid} as {outcome}'],
  'empty-rollback': [
    'performs an empty rollback',
    'has nothing to undo for saga {gid}, and writes a fence row (empty rollback)',
  ],
  alert: ['raises an alert', 'raises an alert for saga {gid}: {reason}'],
};
