import type { MarkTexts } from '../kit/protocol.ts';

export const markTexts: MarkTexts = {
  'breaker-open': ['opens a circuit breaker'],
  'breaker-closed': ['closes a circuit breaker'],
  level: ['changes its service level'],
  alarm: ['raises an alarm'],
  'tier-down': ['finds a tier down'],
  'tier-up': ['finds a tier up again'],
  'threads-full': ['runs out of threads'],
  'hit-rate-drop': ['sees its cache hit rate drop'],
};
