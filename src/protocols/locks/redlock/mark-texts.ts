import type { MarkTexts } from '../../kit/protocol.ts';
import { lockMarkTexts } from '../common/index.ts';

export const markTexts: MarkTexts = {
  ...lockMarkTexts,
  'rolled-back': ['rolls back a failed attempt'],
  expired: ['sees its lock expire', 'sees its lock {key} expire'],
  'extension-failed': ['fails to extend a lock', 'fails to extend lock {key}'],
  promoted: ['is promoted to primary', 'is promoted to primary in epoch {epoch}'],
  evicted: ['evicts a key', 'evicts key {key}'],
  restarted: ['restarts'],
};
