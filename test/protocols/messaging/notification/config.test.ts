import { describe, expect, it } from 'vitest';

import { notification } from '../../../../src/protocols/messaging/notification/index.ts';
import { matchMessage } from '../../../message.ts';
import { getConfigError } from '../../config-error.ts';

/** Returns the error for a `config:` section as `key: reason; fix`. */
function getError(input: Readonly<Record<string, unknown>>, servers = 3): string {
  return getConfigError(() => notification.parseConfig(input, servers));
}

const SHARED = { storage: 'shared', notifiers: 2, receivers: 2 };

describe('the notification configuration', () => {
  it('defaults to A, one notifier and one B', () => {
    expect(getError({})).toBe('none');
    const { jitter, clockDrift, notifiers, receivers } = notification.parseConfig({}, 3);
    expect({ jitter, clockDrift, notifiers, receivers }).toEqual({
      jitter: 0.1,
      clockDrift: 0.1,
      notifiers: 1,
      receivers: 1,
    });
  });

  it('rejects invalid values', () => {
    expect(getError({ schedule: [] })).toEqual(matchMessage());
    expect(getError({ schedule: ['0s', 'soon'] })).toEqual(matchMessage('"soon"'));
    expect(getError({ schedule: ['0s', '-1s'] })).toEqual(matchMessage('"-1s"'));
    expect(getError({ storage: 'paper' })).toMatch(/storage is "paper"/);
    expect(getError({ receivers: 0 })).toMatch(/^receivers: receivers is 0.* from 1 to 4; write/);
    expect(getError({ receivers: 5 })).toMatch(/from 1 to 4/);
    expect(getError({ notifiers: 0 })).toMatch(/^notifiers: notifiers is 0.* from 1 to 3; write/);
    expect(getError({ notifiers: 4 })).toMatch(/from 1 to 3/);
  });

  it.each([
    ['callTimeout', '200ms'],
    ['claimLease', '1s'],
    ['pollEvery', '20ms'],
    ['republish', '100ms'],
    ['operationTimeout', '4s'],
    ['attemptTimeout', '500ms'],
  ])('rejects a %s of 0s', (key, preset) => {
    expect(getError({ [key]: '0s' })).toEqual(matchMessage(`${key}:`, '0s', preset));
  });

  it('rejects a schedule with a retry that has no delay', () => {
    expect(getError({ schedule: ['15s', '0s'] })).toEqual(matchMessage('schedule:', 2, 1, '0s'));
    expect(getError({ schedule: ['0s', '15s', '0s'] })).toEqual(matchMessage(3));
    expect(getError({ schedule: ['0s'] })).toBe('none');
    expect(getError({ schedule: ['0s', '15s', '15s', '5s'] })).toBe('none');
  });

  it.each(['jitter', 'clockDrift'])('rejects a %s that is not a fraction', (key) => {
    for (const value of [-0.1, 1, 2, '10%', Number.NaN])
      expect(getError({ [key]: value })).toEqual(matchMessage(`${key}:`, 0, 1));
    expect(getError({ [key]: 0 })).toBe('none');
  });

  it('rejects several notifiers with separate tables', () => {
    for (const storage of ['db', 'memory'])
      expect(getError({ notifiers: 2, storage }, 4)).toEqual(
        matchMessage('notifiers:', 2, 'storage: shared'),
      );
    expect(getError({ storage: 'shared' }, 4)).toBe('none');
  });

  it('rejects a lease that may expire during a call, allowing for clock drift', () => {
    const shared = { ...SHARED, callTimeout: '200ms' };
    expect(getError({ ...shared, claimLease: '200ms' }, 6)).toEqual(
      matchMessage('claimLease:', '200ms', '246ms', 'callTimeout'),
    );
    expect(getError({ ...shared, claimLease: '240ms' }, 6)).toMatch(/^claimLease/);
    expect(getError({ ...shared, claimLease: '246ms' }, 6)).toBe('none');
    expect(getError({ ...shared, claimLease: '210ms', clockDrift: 0 }, 6)).toBe('none');
  });

  it('rejects a wrong number of servers and lists their roles', () => {
    expect(getError({}, 2)).toEqual(matchMessage('topology:', 'notification', 3, 2, 'A', 'B'));
    expect(getError(SHARED, 3)).toEqual(matchMessage(6, 3, 2));
    expect(getError({ receivers: 3 }, 5)).toBe('none');
  });
});
