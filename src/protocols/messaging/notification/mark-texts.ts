import type { MarkTexts } from '../../kit/protocol.ts';

export const markTexts: MarkTexts = {
  committed: ['commits a change', 'commits version {version} of {key}'],
  claimed: [
    'assigns a notification',
    'assigns version {version} of {key} to {by} (attempt {attempt})',
  ],
  restarted: ['restarts', 'restarts (pending notifications: {pending})'],
  applied: ['applies a change', 'applies version {version} of {key} after a {via}'],
  'duplicate-ignored': ['ignores a duplicate', 'ignores a duplicate of version {version} of {key}'],
  'outdated-ignored': [
    'ignores an outdated version',
    'ignores the outdated version {version} of {key}',
  ],
  alert: ['raises an alert', 'raises an alert for {key}: {reason}'],
};
