import type { MarkTexts } from '../../kit/protocol.ts';

export const markTexts: MarkTexts = {
  'half-stored': ['stores a half message', 'stores half message {key}, which consumers cannot see'],
  local: ['starts a local transaction', 'starts the local transaction of {key}'],
  committed: ['commits a local transaction', 'commits the local transaction of {key}'],
  'half-committed': [
    'commits a half message',
    'commits half message {key}, so consumers can see it',
  ],
  'half-rolled-back': ['discards a half message', 'discards half message {key}'],
  credited: ['credits an account'],
  'duplicate-ignored': ['ignores a duplicate message'],
  'processing-failed': [
    'fails to process a message',
    'fails to process message {key} (attempt {attempt})',
  ],
  reversed: ['reverses a debit', 'reverses the debit of {key}'],
  restarted: ['restarts'],
  alert: ['raises an alert'],
};
